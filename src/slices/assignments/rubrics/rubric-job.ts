/** Moves the grades of an assignment to a changed rubric, in steps in the background. */

import type { Kysely } from "kysely";
import { z } from "zod";
import type { School } from "#contributions/subject.ts";
import { jobFor } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import {
  type Criterion,
  loadScoreMover,
  moveGrade,
  type RubricRow,
  scoresOfWork,
  selectRubrics,
  selectScores,
  updateRubric,
} from "#slices/grading/api.ts";
import { assignmentRow } from "../assignment/assignments.ts";
import { rubricChanged } from "../events.ts";
import { changeScores } from "../grading/change-scores.ts";
import type { AssignmentsTables } from "../tables.ts";
import { makeCurrent } from "./regrading.ts";
import { choicesOf } from "./rubrics.ts";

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
  async run({ input, read, write, signal, progress, services: { slices } }) {
    const row = await read((db) => rubricRow(db, input));
    if (row.state !== "applying") return { moved: 0 };
    const { criteria } = row;
    // A second run starts over, and so does its count.
    await write(({ tx }) => updateRubric(tx, row, { grades_done: 0 }));
    let moved = 0;
    let after = "";
    for (;;) {
      signal.throwIfAborted();
      const step: Moved = await write((context) =>
        moveGrades({ ...context, slices }, { ...input, rubric: row, after }),
      );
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

interface Moved {
  readonly moved: number;
  /** The last submission that is done, or null if there are no more. */
  readonly last: string | null;
}

async function moveGrades(
  step: Step<AssignmentsTables> & Pick<School, "slices">,
  job: Input & { readonly rubric: RubricRow; readonly after: string },
): Promise<Moved> {
  const { tx } = step;
  const outdated = selectScores(tx)
    .where("activity_id", "=", job.assignmentId)
    .where("rubric_version", "<", job.version);
  const next = await outdated.where("work_id", ">", job.after).limit(stepMax).execute();
  const last = next.at(-1)?.work_id ?? null;
  // The limit can fall between the members of a group.
  const rows = await outdated
    .where("work_id", ">", job.after)
    .where("work_id", "<=", last ?? "")
    .execute();
  const max = job.rubric.points_max_hundredths;
  const scores = await scoresOfWork(
    tx,
    rows.map((score) => score.work_id),
  );
  const move = await loadScoreMover(tx, await assignmentRow(tx, job.assignmentId), scores, job.rubric);
  const moved = await changeScores(
    { ...step, by: job.by },
    rows.flatMap((score) => move(score) ?? []),
    { kind: "rubric", reason: "The rubric was changed.", maxima: [rows[0]?.hundredths_max ?? max, max] },
  );
  const rubric = await rubricRow(tx, job);
  await updateRubric(tx, rubric, { grades_done: rubric.grades_done + rows.length });
  return { moved, last };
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
  { assignmentId, version }: Input,
): Promise<void> {
  const row = await rubricRow(tx, { assignmentId, version });
  if (row.state !== "applying") return;
  await makeCurrent(tx, row, now);
  const assignment = await assignmentRow(tx, assignmentId);
  emit(rubricChanged, { assignmentId, courseId: assignment.course_id });
}

type RubricKey = Pick<Input, "assignmentId" | "version">;

function rubricRow(db: Kysely<AssignmentsTables>, key: RubricKey): Promise<RubricRow> {
  return rubricOf(db, key).executeTakeFirstOrThrow();
}

function rubricOf(db: Kysely<AssignmentsTables>, { assignmentId, version }: RubricKey) {
  return selectRubrics(db).where("activity_id", "=", assignmentId).where("version", "=", version);
}
