/** Submissions as papers, for deductions and the grading report. */

import type { Kysely } from "kysely";
import { tablesOf } from "#engines/store/port.ts";
import {
  afterChange,
  appliedAfter,
  appliedIn,
  type DeductionChange,
  fromHundredths,
  gradedPapers,
  type Score,
  scorePoints,
  scoresOfWork,
  selectScores,
  startOf,
} from "#slices/grading/api.ts";
import { assignmentRow } from "../assignment/assignments.ts";
import { assignmentSubject } from "../subjects.ts";
import type { AssignmentsTables } from "../tables.ts";
import { changeScores, markAllAsChanged } from "./change-scores.ts";
import { loadCountedGrades } from "./counted-grades.ts";
import { forecastScores } from "./forecast.ts";
import { nameView } from "./pseudonyms.ts";

type Db = Kysely<AssignmentsTables>;

export const submissionPapers = gradedPapers({
  kind: assignmentSubject.kind,
  hundredthsMax: async (_database, { activity, partId }) =>
    partId === "" ? activity.points_max_hundredths : null,

  async graded(looking, { activity }, deductionId = "") {
    const db = tablesOf<AssignmentsTables>(looking.database);
    // One for each submission, because a row for each member would reveal the group.
    const grades = await db
      .selectFrom("grades")
      .innerJoin("submissions as work", (join) =>
        join.onRef("work.id", "=", "grades.submission_id").onRef("work.student_id", "=", "grades.student_id"),
      )
      .select([
        "work.id",
        "work.student_id",
        "grades.submission_id",
        "work.assignment_id",
        "graded_by",
        "released_at",
      ])
      .where("grades.assignment_id", "=", activity.id)
      .orderBy("work.id")
      .execute();
    const provisional = await db
      .selectFrom("provisional_grades")
      .select(["submission_id", "grader_id as graderId", "points_hundredths as hundredths"])
      .where("assignment_id", "=", activity.id)
      .execute();
    const ofTwoGraders = Map.groupBy(provisional, (row) => row.submission_id);
    const names = await nameView(
      db,
      activity.id,
      grades.map((row) => row.student_id),
    );
    const gradeOf = await loadCountedGrades(looking, grades, "staff");
    const hundredthsMax = activity.points_max_hundredths;
    return grades.flatMap((row) => {
      const { scored, countedAttempt } = gradeOf(row);
      const using = scored.filter((each) => appliedIn(each.deductions, deductionId));
      const among = using.length > 0 ? using : scored;
      const { hundredths, deductions } =
        among.find(({ attempt }) => attempt === countedAttempt) ?? among.at(-1) ?? {};
      if (hundredths === undefined || deductions === undefined) return [];
      return {
        ...{ id: row.id, label: names.nameOf(row.student_id, row.id), hundredths, deductions, hundredthsMax },
        isReleased: row.released_at !== null,
        givenBy: ofTwoGraders.get(row.id) ?? [{ graderId: row.graded_by, hundredths }],
      };
    });
  },

  async deducted(database, { activity }) {
    const scores = await selectScores(database)
      .where("activity_id", "=", activity.id)
      .where("deductions", "is not", null)
      .execute();
    const provisional = await tablesOf<AssignmentsTables>(database)
      .selectFrom("provisional_grades")
      .select(["submission_id as id", "deductions"])
      .where("assignment_id", "=", activity.id)
      .where("deductions", "is not", null)
      .orderBy("submission_id")
      .execute();
    return [...scores.map(({ work_id: id, deductions }) => ({ id, deductions })), ...provisional];
  },

  forecast: (read, { activity }, change) =>
    read((database) =>
      forecastScores(database, activity.id, (score) =>
        changedScore(score, change, activity.points_max_hundredths),
      ),
    ),

  async update(step, id, change) {
    const tx = tablesOf<AssignmentsTables>(step.tx);
    const work = await tx.selectFrom("submissions").selectAll().where("id", "=", id).executeTakeFirst();
    // Its student may have been erased since.
    if (work === undefined) return;
    const context = { ...step, tx, by: change.by };
    const { points_max_hundredths: max } = await assignmentRow(tx, work.assignment_id);
    const scores = await scoresOfWork(tx, [id]);
    const changed = scores.flatMap((score) => changedScore(score, change, max) ?? []);
    const [old] = scores.flatMap((score) => appliedIn(score.deductions, change.deductionId) ?? []);
    const [from, to] = [old, change.current].map((each) => -fromHundredths(each?.hundredths ?? 0));
    const reason = `${change.current?.title ?? old?.title}: ${from} → ${to}`;
    await changeScores(context, changed, { kind: "rubric", reason, maxima: [max, max] });
    if (await updateProvisionalGrades(tx, id, change, max)) await markAllAsChanged(context, [id]);
  },
});

/** A score after one of its deductions has changed. Null if it stays as it is. */
function changedScore(score: Score, change: DeductionChange, max: number): Score | null {
  const applied = appliedAfter(score.deductions, change);
  if (applied === null) return null;
  const after = scorePoints(startOf(score), applied);
  // A group member with points of their own can be above the group's start.
  return { ...score, ...after, hundredths: Math.min(after.hundredths, max) };
}

/** The grades of two graders have no history. Returns whether one had to change. */
async function updateProvisionalGrades(
  tx: Db,
  submissionId: string,
  change: DeductionChange,
  hundredthsMax: number,
): Promise<boolean> {
  const rows = await tx
    .selectFrom("provisional_grades")
    .select(["place", "points_hundredths as hundredths", "deductions"])
    .where("submission_id", "=", submissionId)
    .execute();
  let isChanged = false;
  for (const row of rows) {
    const after = afterChange(row, change, hundredthsMax);
    if (after === null) continue;
    isChanged = true;
    await tx
      .updateTable("provisional_grades")
      .set({ points_hundredths: after.hundredths, deductions: after.deductions })
      .where("submission_id", "=", submissionId)
      .where("place", "=", row.place)
      .execute();
  }
  return isChanged;
}
