/** What work takes from elsewhere, such as questions of the bank. Those rows don't name the work, so their slices tell the guards. */

import type { ItemUse } from "#contributions/grades.ts";
import type { Asking } from "#contributions/subject.ts";
import { contributionPoint, gather } from "#kernel/contributions/point.ts";
import { loadItemUses } from "../activity/item-uses.ts";

/** A guard's look at one course, before or after a command. It has what several slices need, so that it's loaded once. */
export type Comparing = Asking & { readonly itemUses: readonly ItemUse[] };

/** Loads what the guards compare in a course. Call it before the command, and again after it. */
export async function loadComparing(asking: Asking, courseId: string): Promise<Comparing> {
  return { ...asking, itemUses: await loadItemUses(asking, courseId) };
}

/** Returns plain values to compare, in a fixed order or as a set. */
export const workContents =
  contributionPoint<(asking: Comparing, courseId: string, workIds: readonly string[]) => Promise<unknown>>();

/** The contents of this work in all slices. */
export async function loadContents(
  asking: Comparing,
  courseId: string,
  workIds: readonly string[],
): Promise<unknown[]> {
  if (workIds.length === 0) return [];
  return gather(workContents.of(asking.slices), async (load) => [await load(asking, courseId, workIds)]);
}
