/** The commands that move, publish and remove items. They hide the difference between materials and activities. */

import { batchesOf } from "../../../../../src/base/batches.ts";
import { command } from "../../../client/client.ts";
import type { ContentsItem, Position } from "./contents-order.ts";

const publishedAtOnceMax = 100;

export async function publishItems(
  courseId: string,
  items: readonly ContentsItem[],
  published: boolean,
): Promise<void> {
  const ids = items.filter(({ material }) => material !== null).map(({ id }) => id);
  for (const materialIds of batchesOf(ids, publishedAtOnceMax)) {
    await command("materials.publishMaterials", { courseId, materialIds, published });
  }
  for (const { id: activityId, material, canPublish } of items)
    if (material === null && canPublish)
      await command("activities.updateActivity", { activityId, published });
}

/** A move can make an item visible to students. The editor says so, and offers to undo it. */
export function moveItem(courseId: string, { id, material }: ContentsItem, to: Position): Promise<unknown> {
  return material === null
    ? command("materials.placeAssignment", { courseId, assignmentId: id, ...to, showToStudents: true })
    : command("materials.moveMaterial", { materialId: id, ...to });
}

/** An activity only leaves the contents, and stays in the course. */
export function removeItem(courseId: string, { id, material }: ContentsItem): Promise<unknown> {
  return material === null
    ? command("materials.placeAssignment", { courseId, assignmentId: id, placed: false })
    : command("materials.removeMaterial", { materialId: id });
}

/** Undoes `removeItem`. */
export function restoreItem(courseId: string, item: ContentsItem, to: Position): Promise<unknown> {
  return item.material === null
    ? moveItem(courseId, item, to)
    : command("materials.restoreMaterial", { materialId: item.id });
}
