/** Grades that were entered in the gradebook follow a new maximum by the same rule as the work's own. */

import type { Kysely } from "kysely";
import { z } from "zod";
import { tablesOf } from "#engines/store/port.ts";
import type { WatchedCommand } from "#kernel/contributions/grade-changes.ts";
import { anonymous } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { on } from "#kernel/declare/event.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { ClusterSubscriber } from "#kernel/declare/subscriber.ts";
import { isScalable, scaleExactly } from "#shared/grade-totals/scaling.ts";
import { type ActivityRow, activityMaximumChanged, anyActivitiesById } from "#slices/activities/api.ts";
import { changedBy } from "#slices/courses/api.ts";
import { curveAt } from "../gradebook.ts";
import type { GradesTables } from "../tables.ts";
import { writeCell } from "../write-cell.ts";

/** Every command that offers the choice has it in this field. */
const ScaleChoice = z.object({ scalesGrades: z.boolean().default(true) });

/**
 * Call it after a command's handler, with the activities as they were before. That way, no kind of work has to update the
 * gradebook itself.
 */
export async function followNewMaximums(
  command: WatchedCommand,
  before: readonly ActivityRow[],
): Promise<void> {
  const { database, actor, input } = command;
  const after = await anyActivitiesById(
    database,
    before.map(({ id }) => id),
  );
  const step = { ...command, tx: tablesOf<GradesTables>(database), by: changedBy(actor) };
  for (const row of before) {
    const hundredthsMax = after.get(row.id)?.points_max_hundredths ?? 0;
    // A quiz is worth nothing while its questions are being replaced. Its cells then wait for the next maximum.
    if (hundredthsMax === 0 || hundredthsMax === row.points_max_hundredths) continue;
    const scales = ScaleChoice.parse(input).scalesGrades;
    if (!scales && hundredthsMax < row.points_max_hundredths)
      await requireNoCellAbove(step.tx, row.id, hundredthsMax / 100);
    await fitCells(step, row, { hundredthsMax, scales });
    if (!scales) await keepCurve(step.tx, row, hundredthsMax);
  }
}

const newMaximum = on([activityMaximumChanged], (change) => change);

/** The same for a maximum that changes outside a command. No one can be asked, so the grades are scaled. */
export const onNewMaximum: ClusterSubscriber = {
  where: "once",
  name: "grades.onNewMaximum",
  events: newMaximum.events,
  async take({ database, event, inStep }) {
    const change = newMaximum.read(event);
    if (!change) return;
    const row = (await anyActivitiesById(database, [change.activityId])).get(change.activityId);
    if (row === undefined || row.points_max_hundredths === 0) return;
    const before = { ...row, points_max_hundredths: change.earlierHundredthsMax };
    await inStep<GradesTables>((step) =>
      fitCells({ ...step, by: changedBy(anonymous) }, before, {
        hundredthsMax: row.points_max_hundredths,
        scales: true,
      }),
    );
  },
};

/** Moves the column's cells to a maximum: they keep their percentage if `scales`, and otherwise their points. It's safe to repeat. */
export async function fitCells(
  step: Pick<Step<GradesTables>, "tx" | "now" | "newId" | "emit"> & { readonly by: string },
  { id: columnId, course_id: courseId, points_max_hundredths }: ActivityRow,
  { hundredthsMax, scales }: { readonly hundredthsMax: number; readonly scales: boolean },
): Promise<void> {
  const { tx, by } = step;
  const update = tx.updateTable("grade_cells").where("column_id", "=", columnId);
  const cells = scales
    ? await tx.selectFrom("grade_cells").selectAll().where("column_id", "=", columnId).execute()
    : [];
  for (const before of cells) {
    const earlierMax = before.hundredths_max ?? points_max_hundredths;
    if (before.hundredths === null || !isScalable([earlierMax, hundredthsMax])) continue;
    const { hundredths, share } = scaleExactly(
      before.hundredths,
      [earlierMax, hundredthsMax],
      before.exact_share,
    );
    await writeCell(step, {
      ...{ courseId, columnId, studentId: before.student_id, before, hundredthsMax, by },
      after: { hundredths, excused: before.excused, is_for_missing: before.is_for_missing },
      reason: `Scaled from ${earlierMax / 100} to ${hundredthsMax / 100} points.`,
      importId: null,
    });
    await update.set({ exact_share: share }).where("student_id", "=", before.student_id).execute();
  }
  await update.set({ hundredths_max: hundredthsMax }).execute();
}

/** Makes the column's curve add the same points under the new maximum. */
async function keepCurve(
  tx: Kysely<GradesTables>,
  before: ActivityRow,
  hundredths_max: number,
): Promise<void> {
  const key = { course_id: before.course_id, column_id: before.id };
  const row = await tx
    .selectFrom("grade_curves")
    .selectAll()
    .where(({ and }) => and(key))
    .executeTakeFirst();
  const curve = curveAt(row, before.points_max_hundredths);
  if (curve === null) return;
  await tx
    .updateTable("grade_curves")
    .set({ curve, hundredths_max })
    .where(({ and }) => and(key))
    .execute();
}

/** Refuses a maximum below an entered grade. Extra credit has no maximum. */
export async function requireNoCellAbove(
  tx: Kysely<GradesTables>,
  columnId: string,
  pointsMax: number,
): Promise<void> {
  if (pointsMax === 0) return;
  const { count, highest } = await tx
    .selectFrom("grade_cells")
    .select((each) => each.fn.countAll<number>().as("count"))
    .select((each) => each.fn.max<number | null>("hundredths").as("highest"))
    .where("column_id", "=", columnId)
    .where("hundredths", ">", Math.round(pointsMax * 100))
    .executeTakeFirstOrThrow();
  if (Number(count) === 0) return;
  const who = Number(count) === 1 ? "1 student has" : `${count} students have`;
  throw new Refusal(
    "points_below_grade",
    `${who} more than ${pointsMax} points in this column, up to ${Number(highest) / 100}. Scale the grades, or change those first.`,
  );
}
