import type { Kysely } from "kysely";
import { z } from "zod";
import type { Time } from "#base/time.ts";
import { gradeKey } from "#contributions/grades.ts";
import type { Asking } from "#contributions/subject.ts";
import { isLookedAs } from "#kernel/access/view.ts";
import { personOf } from "#kernel/declare/policy.ts";
import type { Standing } from "#slices/activities/api.ts";
import { lateCostOf, loadOverriddenAt, ownReader, ownStandings } from "#slices/activities/api.ts";
import { mayRequestRegrade, requestsAbout, shownSince } from "#slices/grading/api.ts";
import { type Person, peopleByIds } from "#slices/identity/api.ts";
import { isLate, windowAt } from "../deadlines/dates.ts";
import { deadlineOfWork, isExtended } from "../deadlines/extensions.ts";
import { draftOf } from "../drafts/drafts.ts";
import { gradingRow } from "../grading/grading-settings.ts";
import { loadShownGrades } from "../grading/shown-grades.ts";
import { submitsAssignment } from "../policy.ts";
import { regradeRequestsForStudent } from "../regrade-requests/regrade-request.ts";
import { assignmentIdField } from "../schema.ts";
import {
  type AssignmentsTable,
  type AssignmentsTables,
  operation,
  type SubmissionsTable,
} from "../tables.ts";
import { attemptKey, filesOfAttempts, staffSubmissionOf } from "./attempts.ts";
import { workThatCounts } from "./belonging.ts";
import { nextAttempt } from "./next-attempt.ts";
import { ownAttempts } from "./own-attempts.ts";
import { submissionOf } from "./owners.ts";
import { refusalOf, submit } from "./submission.ts";
import { Draft, MySubmission, MyTerms } from "./submission-schema.ts";
import {
  allowanceOf,
  loadSubmissionContext,
  requireOpen,
  type SubmissionContext,
  stateOf,
} from "./submitting.ts";
import { withdrawn } from "./withdrawal.ts";

/**
 * Returns the student's own attempts with receipts, the draft, the dates that apply, and the grade once it is released.
 * Before that, nothing reveals that there is one.
 */
export const getMySubmission = operation({
  name: "assignments.getMySubmission",
  summary: "Returns your submission, your draft, your due dates and, once released, your grade.",
  kind: "read",
  input: z.strictObject({ assignmentId: assignmentIdField }),
  output: z
    .object({
      submission: MySubmission.nullable().meta({ description: "Null if you haven't submitted anything." }),
      draft: Draft,
      terms: MyTerms,
    })
    .meta({ id: "MySubmissionAnswer" }),
  policy: submitsAssignment,
  async handle({ input, found, actor, db, now, slices }) {
    const { personId } = personOf(actor);
    const asking = { database: db, actor, now, slices };
    const standing = (await ownStandings(asking, [found.row]))(found.row);
    const submitter = await loadSubmissionContext(db, found.row, personId);
    const { assignmentId } = input;
    const counted = await workThatCounts(db, { assignments: [assignmentId], studentIds: [personId] });
    const submissionId = counted.get(gradeKey(assignmentId, personId))?.submissionId;
    const row =
      submissionId === undefined
        ? undefined
        : await db.selectFrom("submissions").selectAll().where("id", "=", submissionId).executeTakeFirst();
    return {
      submission: row === undefined ? null : await mySubmissionOf(db, submitter, row, asking),
      // Instructors only see work once it's submitted.
      draft: isLookedAs(actor)
        ? { text: "", files: [], version: 0, savedAt: null }
        : await draftOf(db, submitter),
      // What may still be submitted depends on what the group has submitted, with or without this student.
      terms: await termsOf(db, submitter, await submissionOf(db, assignmentId, submitter.owner), {
        asking,
        standing,
        countedId: submissionId,
      }),
    };
  },
});

async function mySubmissionOf(
  db: Kysely<AssignmentsTables>,
  { assignment }: Pick<SubmissionContext, "assignment">,
  row: SubmissionsTable,
  asking: Asking,
): Promise<MySubmission> {
  const { actor, now } = asking;
  const { personId } = personOf(actor);
  const attempts = (await ownAttempts(db, personId, [row.id])).toReversed();
  const { lateAfter } = await deadlineOfWork(db, assignment, row, personId);
  const files = await filesOfAttempts(db, attempts);
  const grade = await db
    .selectFrom("grades")
    .selectAll()
    .where("submission_id", "=", row.id)
    .where("student_id", "=", personId)
    .where("released_at", "is not", null)
    .executeTakeFirst();
  const people = await peopleByIds(db, [row.student_id, ...attempts.map(({ submitted_by }) => submitted_by)]);
  const gradeOf = await loadShownGrades(asking, grade === undefined ? [] : [grade], ownReader(actor));
  const releasedAt = shownSince(
    grade?.released_at ?? null,
    await loadOverriddenAt(asking, assignment, personId),
  );
  return {
    submissionId: row.id,
    assignmentId: assignment.id,
    isSubmitted: row.withdrawn_at === null,
    attempts: attempts.map((each) => {
      const ofAttempt = files.get(attemptKey(each)) ?? [];
      return {
        attempt: each.attempt,
        file: ofAttempt[0] ?? null,
        files: [...ofAttempt],
        text: each.text_answer,
        receivedAt: each.received_at,
        queuedAt: each.queued_at,
        late: isLate(lateAfter, each.received_at),
        submittedBy: personName(each.submitted_by, people),
        byStaff: staffSubmissionOf(each, people),
        withdrawnAt: each.withdrawn_at,
        receipt: each.receipt_text,
      };
    }),
    grade: gradeOf(grade),
    ...(await myRegradeRequests(db, { assignment, submissionId: row.id, personId, releasedAt, now })),
  };
}

/** The student's regrade requests, and how long they can still request a regrade. */
async function myRegradeRequests(
  db: Kysely<AssignmentsTables>,
  facts: {
    readonly assignment: AssignmentsTable;
    readonly submissionId: string;
    readonly personId: string;
    readonly releasedAt: number | null;
    readonly now: Time;
  },
): Promise<Pick<MySubmission, "regradeRequests" | "regradeRequestUntil">> {
  const { assignment, submissionId, personId, releasedAt, now } = facts;
  const rows = await requestsAbout(db, { work_id: submissionId, student_id: personId });
  const decision = mayRequestRegrade({
    releasedAt,
    regradeRequestDays: (await gradingRow(db, assignment)).regrade_request_days,
    earlier: rows[0] ?? null,
    now,
  });
  return {
    regradeRequests: await regradeRequestsForStudent(db, rows),
    regradeRequestUntil: decision.may ? decision.until : null,
  };
}

const joinedLater =
  "Your group submitted this before you joined, so it doesn't count for you. Ask your instructor what to do.";

async function termsOf(
  db: Kysely<AssignmentsTables>,
  submitter: SubmissionContext,
  row: SubmissionsTable | undefined,
  {
    asking,
    standing,
    countedId,
  }: { readonly asking: Asking; readonly standing: Standing; readonly countedId: string | undefined },
): Promise<MyTerms> {
  const { now } = asking;
  const { owner, dates, lateAfter } = submitter;
  const state = row === undefined ? null : await stateOf(db, row);
  const allowance = await allowanceOf(asking, submitter, row);
  const whyNot = refusalOf(() => {
    requireOpen(submitter, now);
    submit(state, allowance);
  });
  const isOfOthers = row !== undefined && row.withdrawn_at === null && row.id !== countedId;
  const lateCost = await lateCostOf(asking, nextAttempt(db, submitter, personOf(asking.actor).personId));
  const people = await peopleByIds(db, [...owner.memberIds]);
  return {
    ...dates,
    isOwnDate: isExtended(submitter),
    attemptsUsed: allowance.used,
    window: windowAt({ ...dates, dueAt: lateAfter }, now),
    latePercentNow: lateCost?.latePercent ?? 0,
    lateCost,
    lateDays: standing.lateDays && { available: standing.lateDays.available, spent: standing.lateDays.spent },
    maySubmit: whyNot === null,
    whyNot: whyNot !== null && isOfOthers ? joinedLater : whyNot,
    mayWithdraw:
      state !== null && !isOfOthers && refusalOf(() => withdrawn(submitter, state, allowance, now)) === null,
    members: owner.memberIds.map((id) => personName(id, people)),
  };
}

function personName(personId: string, people: ReadonlyMap<string, Person>) {
  return { personId, name: people.get(personId)?.name ?? "" };
}
