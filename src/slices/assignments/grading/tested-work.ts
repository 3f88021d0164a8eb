/** What automatic tests need to know about a submission, and how their score gets into its grade. */

import { isSameJson } from "#base/json.ts";
import { lookUp } from "#base/look-up.ts";
import { hasPassed } from "#base/time.ts";
import type { Deciding } from "#contributions/gradable.ts";
import type { Looking } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { changedBy } from "#slices/courses/api.ts";
import { addsToTests, currentRubric, scoresOfWork, startOf, testsByHandOf } from "#slices/grading/api.ts";
import { assignmentRow } from "../assignment/assignments.ts";
import { deadlineOfWork } from "../deadlines/extensions.ts";
import { assignmentRows } from "../policy.ts";
import { loadParticipation } from "../submissions/own-attempts.ts";
import { hadPartIn } from "../submissions/owners.ts";
import { countsForAnyone } from "../submissions/take-part.ts";
import type { AssignmentsTable, AssignmentsTables, SubmissionsTable } from "../tables.ts";
import { type CountedGrade, loadWorkToCount } from "./counted-grades.ts";
import { allowedWork, latestAttempts } from "./gradable.ts";
import { markAsChanged } from "./grade-work.ts";
import { gradesOf, putGrades } from "./grade-writer.ts";
import { gradingRow } from "./grading-settings.ts";
import { nameView } from "./pseudonyms.ts";

/** A submission's dates and attempts, oldest first, or null. With `studentId`, only what that student may know. */
export async function loadHistory(database: Database, submissionId: string, studentId: string | null) {
  const db = tablesOf<AssignmentsTables>(database);
  const work = await db
    .selectFrom("submissions")
    .selectAll()
    .where("id", "=", submissionId)
    .executeTakeFirst();
  const [assignment] = work === undefined ? [] : await assignmentRows.byIds(db, [work.assignment_id]);
  if (work === undefined || assignment === undefined) return null;
  const attempts = await db
    .selectFrom("submission_attempts")
    .select(["submission_id", "attempt", "received_at", "withdrawn_at"])
    .where("submission_id", "=", submissionId)
    .orderBy("attempt")
    .execute();
  const { ownsAttempt } = await loadParticipation(db, [submissionId]);
  const grade = lookUp(await gradesOf(db, submissionId), studentId);
  return {
    assignment,
    dates: (await deadlineOfWork(db, assignment, work)).dates,
    attempts: attempts.filter((each) => studentId === null || ownsAttempt(studentId, each)),
    /** The attempt whose grade the student can see. */
    releasedAttempt: grade === undefined || grade.released_at === null ? null : grade.attempt,
  };
}

/** The next submissions of an assignment that aren't withdrawn, in the order of their ids, each with all attempts that aren't. */
export async function attemptsAfter(
  database: Database,
  assignmentId: string,
  afterId: string,
  limit: number,
) {
  const db = tablesOf<AssignmentsTables>(database);
  const works = await latestAttempts(db, assignmentId, undefined)
    .select("work.id")
    .where("work.id", ">", afterId)
    .orderBy("work.id")
    .limit(limit)
    .execute();
  return db
    .selectFrom("submission_attempts")
    .select(["submission_id as submissionId", "attempt"])
    .where("submission_id", "in", ["", ...works.map(({ id }) => id)])
    .where("withdrawn_at", "is", null)
    .orderBy("submission_id")
    .orderBy("attempt")
    .execute();
}

/** The points that the deductions of the attempt to show are taken from. */
const startOfGrade = ({ shown }: CountedGrade) => (shown === undefined ? null : startOf(shown));

/** What applying today's test scores would do to the submissions of an assignment that count for someone, or to those with these ids. */
export async function loadTestedWork(
  looking: Looking,
  assignment: AssignmentsTable,
  ids?: readonly string[],
) {
  const db = tablesOf<AssignmentsTables>(looking.database);
  const works = await latestAttempts(db, assignment.id, ids)
    .where(countsForAnyone(db, assignment.id, "work"))
    .selectAll("work")
    .execute();
  const groupScores = await scoresOfWork(
    db,
    works.flatMap((work) => (work.group_id === null ? [] : work.id)),
  );
  const scoresByWork = Map.groupBy(groupScores, (each) => each.work_id);
  /** The submission as each member's, starting with the one who submitted it. */
  const asMembers = (work: SubmissionsTable) => {
    const ids = new Set([
      work.student_id,
      ...(scoresByWork.get(work.id) ?? []).map((each) => each.student_id),
    ]);
    return [...ids].map((student_id) => ({ ...work, student_id }));
  };
  const toCount = await loadWorkToCount(looking, assignment, works.flatMap(asMembers));
  const names = await nameView(
    db,
    assignment.id,
    works.flatMap(asMembers).map((work) => work.student_id),
  );
  const { workflow } = await gradingRow(db, assignment);
  const needsRubric = addsToTests(await currentRubric(db, assignment.id));
  const released = await db
    .selectFrom("grades")
    .select("submission_id")
    .where("assignment_id", "=", assignment.id)
    .where("released_at", "is not", null)
    .$if(ids !== undefined, (some) => some.where("submission_id", "in", ["", ...(ids ?? [])]))
    .execute();
  const releasedIds = new Set(released.map((grade) => grade.submission_id));
  const usualEnd = assignment.closes_at ?? assignment.due_at;
  // Compares points before deductions, because deductions can hide a change of the score. The grading page would then show the old score.
  const pointsIn = ({ scored }: CountedGrade) => scored.map((each) => [each.attempt, startOf(each)]);
  const tested = works.map((work) => {
    const members = asMembers(work).map((each) => ({ ...toCount(each), id: each.student_id }));
    // A member's own points, such as a zero, must not keep the tests' score from the others.
    const changed = members.find((each) => !isSameJson(pointsIn(each.grade), pointsIn(each.withTests)));
    const { grade, withTests, attempt } = changed ?? toCount(work);
    const studentId = (!names.hidesNames && changed?.id) || work.student_id;
    const byGrader = grade.shown?.byGrader ?? null;
    const end = grade.standing?.closesAt ?? grade.standing?.dueAt ?? null;
    const waitsForGrader = workflow !== "single" || (needsRubric && grade.scores.length === 0);
    const isSame = waitsForGrader || isSameJson(pointsIn(grade), pointsIn(withTests));
    return {
      submissionId: work.id,
      name: names.nameOf(studentId, work.id),
      studentId: names.hidesNames ? null : studentId,
      attempt,
      /** Before deductions. `next` is null if no attempt's points would change. */
      start: startOfGrade(grade),
      next: isSame ? null : startOfGrade(withTests),
      /** The same two after deductions. */
      hundredths: grade.shown?.hundredths ?? null,
      nextHundredths: isSame ? null : (withTests.shown?.hundredths ?? null),
      isGradedByHand:
        byGrader?.replaces_tests === true ||
        (grade.shown !== undefined && testsByHandOf(grade.shown) !== null),
      /** Whether its grade has nothing for the points that the rubric leaves to tests. */
      lacksTestPoints:
        needsRubric && byGrader?.replaces_tests === false && grade.shown?.testHundredths === null,
      isProvisional: !releasedIds.has(work.id) && grade.scores.every(({ source }) => source === "tests"),
      // An extension belongs to a named student, so showing it would tell whose pseudonym this is.
      hasMoreTime: !names.hidesNames && end !== null && end !== usualEnd && !hasPassed(end, looking.now),
      startOf: (asked: number) => {
        // The grading page offers this as the group's points, so we prefer a member whose points weren't adjusted.
        const all = members.flatMap((member) =>
          member.withTests.scored.filter((each) => each.attempt === asked),
        );
        const scored = all.find((each) => !each.byGrader?.is_adjusted) ?? all[0];
        return scored === undefined ? null : startOf(scored);
      },
    };
  });
  return { tested, needsRubric, hasTwoGraders: workflow !== "single" };
}

/** Makes today's test scores part of a submission's grade. Returns false if it's the actor's own work. Refuses someone who may not grade it. */
export async function applyTestScores(
  database: Database,
  deciding: Deciding,
  { submissionId, attempt }: { readonly submissionId: string; readonly attempt: number },
): Promise<boolean> {
  const db = tablesOf<AssignmentsTables>(database);
  const work = await db
    .selectFrom("submissions")
    .selectAll()
    .where("id", "=", submissionId)
    .executeTakeFirstOrThrow();
  const by = changedBy(deciding.actor);
  if (work.student_id === by || (await hadPartIn(db, submissionId, by))) return false;
  const { context } = await allowedWork(db, deciding, submissionId);
  const assignment = await assignmentRow(db, work.assignment_id);
  await putGrades(context, { assignment, work, attempt }, null, { kind: "graded", reason: "" });
  await markAsChanged(context, work);
  return true;
}

/** Call it when a test score changes. A grader who has entered a total on top of the old one must look again. */
export async function noteNewTestScore(database: Database, submissionId: string): Promise<void> {
  await tablesOf<AssignmentsTables>(database)
    .updateTable("submissions")
    .set((each) => ({ version: each("version", "+", 1) }))
    .where("id", "=", submissionId)
    .execute();
}
