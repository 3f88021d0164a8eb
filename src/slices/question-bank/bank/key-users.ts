/** How a corrected key reaches the answers that other slices keep. */
import type { Database } from "#engines/store/port.ts";
import type { GradeForecast, GradeScope } from "#kernel/contributions/grade-changes.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { ReadSnapshot } from "#slices/grading/api.ts";
import type { StoredItem } from "../schema.ts";

/** A version of an item that is about to be saved. */
export type NewVersion = Pick<StoredItem, "courseId" | "itemId" | "version" | "content">;

/** Work whose answers are scored by the bank's keys. */
export const keyUsers = contributionPoint<{
  /** What `regrade` will do to grades. It runs outside the transaction. */
  forecast(read: ReadSnapshot, item: NewVersion): Promise<GradeForecast[]>;
  regrade(
    command: Pick<Step<never>, "enqueue"> & { readonly tx: Database; readonly actor: Actor },
    item: NewVersion,
  ): Promise<void>;
}>();

/** The `changesGrades` of a command that saves an item. */
export function gradesOfItem(courseId: string, forecasts: readonly GradeForecast[]): GradeScope | null {
  const activityIds = forecasts.map(({ activityId }) => activityId);
  return activityIds.length === 0 ? null : { courseId, activityIds, forecast: () => ({ forecasts }) };
}
