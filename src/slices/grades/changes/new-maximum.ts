/** Grades that were entered in the gradebook follow a new maximum by the same rule as the work's own. */

import { z } from "zod";
import { tablesOf } from "#engines/store/port.ts";
import type { WatchedCommand } from "#kernel/contributions/grade-changes.ts";
import type { Step } from "#kernel/declare/step.ts";
import { isScalable, scaleExactly } from "#shared/grade-totals/scaling.ts";
import { type ActivityRow, anyActivitiesById } from "#slices/activities/api.ts";
import { changedBy } from "#slices/courses/api.ts";
import type { GradesTables } from "../tables.ts";
import { writeCell } from "../write-cell.ts";

/** Every command that offers the choice has it in this field. */
const ScaleChoice = z.object({ scalesGrades: z.boolean().default(true) });

/** Call it after a command's handler, with the activities as they were before. So no kind of work has to remember the gradebook. */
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
    if (hundredthsMax > 0 && hundredthsMax !== row.points_max_hundredths)
      await fitCells(step, row, { hundredthsMax, scales: ScaleChoice.parse(input).scalesGrades });
  }
}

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
      after: { hundredths, excused: before.excused },
      reason: `Scaled from ${earlierMax / 100} to ${hundredthsMax / 100} points.`,
      importId: null,
    });
    await update.set({ exact_share: share }).where("student_id", "=", before.student_id).execute();
  }
  await update.set({ hundredths_max: hundredthsMax }).execute();
}
