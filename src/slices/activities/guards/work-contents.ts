/** What work takes from elsewhere, such as questions of the bank. Those rows don't name the work, so their slices tell the guards. */

import type { Asking } from "#contributions/subject.ts";
import { contributionPoint, gather } from "#kernel/contributions/point.ts";

/** Returns plain values to compare, in a fixed order or as a set. */
export const workContents =
  contributionPoint<(asking: Asking, courseId: string, workIds: readonly string[]) => Promise<unknown>>();

/** The contents of this work in all slices. */
export async function loadContents(
  asking: Asking,
  courseId: string,
  workIds: readonly string[],
): Promise<unknown[]> {
  if (workIds.length === 0) return [];
  return gather(workContents.of(asking.slices), async (load) => [await load(asking, courseId, workIds)]);
}
