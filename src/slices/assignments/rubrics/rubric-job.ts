/** Moves the grades of an assignment to a changed rubric, in steps in the background. */

import type { Kysely } from "kysely";
import { z } from "zod";
import { jobFor } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import { assignmentRow } from "../assignment/assignments.ts";
import { countedHundredths } from "../deadlines/late-policy.ts";
import { gradeChanged, rubricChanged } from "../events.ts";
import { gradeFacts } from "../grading/grade-facts.ts";
import { addChange, givenPoints } from "../grading/grade-writer.ts";
import type { RubricsTable } from "../grading/grading-tables.ts";
import { recordWork } from "../submissions/facts.ts";
import type { AssignmentsTables, GradesTable } from "../tables.ts";
import { type Criterion, moveGrade } from "./rubric.ts";
import { retire, takePoints } from "./rubric-change.ts";
import { choicesOf, storedRubric } from "./rubrics.ts";

/** Grades per step. Each takes up to three rows and an event. */
const stepMax = 60;

type Input = { readonly assignmentId: string; readonly version: number; readonly by: string };

/**
 * Moves all grades to the new rubric in steps, then makes it current. Graders have to wait in the meantime, so no grade
 * is missed. Moved grades have the new version, so none moves twice.
 */
export const applyRubricJob = jobFor<AssignmentsTables>()<Input, { moved: number }>({
  name: "assignments.applyRubric",
  title: "Update grades to a changed rubric",
  inputSchema: z.object({ assignmentId: z.string(), version: z.int(), by: z.string() }),
  async run({ input, read, write, signal, progress }) {
    const row = await read((db) => rubricRow(db, input));
    if (row.state !== "applying") return { moved: 0 };
    const { criteria } = storedRubric(row);
    await write(({ tx }) => countFromZero(tx, input));
    let moved = 0;
    let after: { submissionId: string; studentId: string } | null = null;
    for (;;) {
      signal.throwIfAborted();
      const step: Moved = await write((context) => moveGrades(context, { ...input, criteria, after }));
      moved += step.moved;
      if (step.last === null) break;
      const { grades_done: done, grades: total } = await read((db) => rubricRow(db, input));
      progress(done / total, `${done} of ${total} grades`);
      after = step.last;
    }
    let afterProvisional: ProvisionalKey | null = null;
    for (;;) {
      signal.throwIfAborted();
      const last: ProvisionalKey | null = await write((context) =>
        moveProvisionalGrades(context, { ...input, criteria, afterProvisional }),
      );
      if (last === null) break;
      afterProvisional = last;
    }
    await write((context) => flip(context, input));
    return { moved };
  },
  isAwaited: async (db, input) => (await rubricOf(db, input).executeTakeFirst())?.state === "applying",
});

interface ProvisionalKey {
  readonly submissionId: string;
  readonly place: "first" | "second";
}

/** A second run starts over, and so does its count. */
async function countFromZero(tx: Kysely<AssignmentsTables>, job: Input): Promise<void> {
  await tx
    .updateTable("rubrics")
    .set({ grades_done: 0 })
    .where("assignment_id", "=", job.assignmentId)
    .where("version", "=", job.version)
    .execute();
}

interface Moved {
  readonly moved: number;
  readonly last: { readonly submissionId: string; readonly studentId: string } | null;
}

async function moveGrades(
  { tx, now, newId, emit }: Step<AssignmentsTables>,
  job: Input & {
    readonly criteria: readonly Criterion[];
    readonly after: { readonly submissionId: string; readonly studentId: string } | null;
  },
): Promise<Moved> {
  let select = tx
    .selectFrom("grades")
    .selectAll()
    .where("assignment_id", "=", job.assignmentId)
    .where("rubric_version", "<", job.version)
    .orderBy("submission_id")
    .orderBy("student_id")
    .limit(stepMax);
  const { after } = job;
  if (after !== null)
    select = select.where((each) =>
      each.or([
        each("submission_id", ">", after.submissionId),
        each.and([each("submission_id", "=", after.submissionId), each("student_id", ">", after.studentId)]),
      ]),
    );
  const rows = await select.execute();
  let moved = 0;
  for (const row of rows) {
    const move = moveGrade(job.criteria, { choices: choicesOf(row), ...givenPoints(row) });
    if (move.hundredths === null) continue;
    const change: Partial<GradesTable> = { rubric_version: job.version, deductions: move.deductions };
    if (move.outcome === "moves") {
      moved += 1;
      change.raw_hundredths = move.hundredths;
      change.points_hundredths = countedHundredths(
        { ...row, raw_hundredths: move.hundredths },
        row.late_percent,
      );
      const grade = { ...row, ...change };
      const reason = "The rubric was changed.";
      await addChange(
        { tx, now, by: job.by, newId },
        { kind: "rubric", grade, from: row.points_hundredths, reason },
      );
      if (row.released_at !== null) emit(gradeChanged, await gradeFacts(tx, row));
    }
    await tx
      .updateTable("grades")
      .set(change)
      .where("submission_id", "=", row.submission_id)
      .where("student_id", "=", row.student_id)
      .execute();
  }
  await recordWork(
    tx,
    job.assignmentId,
    rows.map((row) => row.student_id),
  );
  // People who have the old grade open are told that it has changed.
  const touched = [...new Set(rows.map((row) => row.submission_id))];
  if (touched.length > 0)
    await tx
      .updateTable("submissions")
      .set((each) => ({ version: each("version", "+", 1), updated_by: job.by, updated_at: now }))
      .where("id", "in", touched)
      .execute();
  await tx
    .updateTable("rubrics")
    .set((each) => ({ grades_done: each("grades_done", "+", rows.length) }))
    .where("assignment_id", "=", job.assignmentId)
    .where("version", "=", job.version)
    .execute();
  const last = rows.at(-1);
  return {
    moved,
    last: last === undefined ? null : { submissionId: last.submission_id, studentId: last.student_id },
  };
}

/** Moves the grades of two graders in the same way. They have no history of their own. */
async function moveProvisionalGrades(
  { tx }: Step<AssignmentsTables>,
  job: Input & { readonly criteria: readonly Criterion[]; readonly afterProvisional: ProvisionalKey | null },
): Promise<ProvisionalKey | null> {
  let select = tx
    .selectFrom("provisional_grades")
    .selectAll()
    .where("assignment_id", "=", job.assignmentId)
    .where("rubric_version", "<", job.version)
    .orderBy("submission_id")
    .orderBy("place")
    .limit(stepMax);
  const { afterProvisional } = job;
  if (afterProvisional !== null)
    select = select.where((each) =>
      each.or([
        each("submission_id", ">", afterProvisional.submissionId),
        each.and([
          each("submission_id", "=", afterProvisional.submissionId),
          each("place", ">", afterProvisional.place),
        ]),
      ]),
    );
  const rows = await select.execute();
  for (const row of rows) {
    const move = moveGrade(job.criteria, {
      choices: choicesOf(row),
      hundredths: row.points_hundredths,
      deductions: row.deductions,
    });
    if (move.hundredths === null) continue;
    await tx
      .updateTable("provisional_grades")
      .set({ points_hundredths: move.hundredths, deductions: move.deductions, rubric_version: job.version })
      .where("submission_id", "=", row.submission_id)
      .where("place", "=", row.place)
      .execute();
  }
  const last = rows.at(-1);
  return last === undefined ? null : { submissionId: last.submission_id, place: last.place };
}

async function flip(
  { tx, now, emit }: Step<AssignmentsTables>,
  { assignmentId, version, by }: Input,
): Promise<void> {
  const row = await rubricRow(tx, { assignmentId, version });
  if (row.state !== "applying") return;
  await retire(tx, assignmentId, ["current"]);
  await tx
    .updateTable("rubrics")
    .set({ state: "current", applied_at: now, grades_done: row.grades })
    .where("assignment_id", "=", assignmentId)
    .where("version", "=", version)
    .execute();
  const assignment = await assignmentRow(tx, assignmentId);
  await takePoints(tx, assignment, { best: row.points_max_hundredths, by, now });
  emit(rubricChanged, { assignmentId, courseId: assignment.course_id });
}

type RubricKey = Pick<Input, "assignmentId" | "version">;

function rubricRow(db: Kysely<AssignmentsTables>, key: RubricKey): Promise<RubricsTable> {
  return rubricOf(db, key).executeTakeFirstOrThrow();
}

function rubricOf(db: Kysely<AssignmentsTables>, { assignmentId, version }: RubricKey) {
  return db
    .selectFrom("rubrics")
    .selectAll()
    .where("assignment_id", "=", assignmentId)
    .where("version", "=", version);
}
