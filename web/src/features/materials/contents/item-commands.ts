/** The commands that move, publish and remove items. They hide the difference between materials and activities. */

import { batchesOf } from "../../../../../src/base/batches.ts";
import { command, read } from "../../../client/client.ts";
import type { ContentsItem, Position } from "./contents-order.ts";

const publishedAtOnceMax = 100;

/** How to publish each kind of activity. Other kinds have no switch. */
const publishers: Readonly<Record<string, (id: string, published: boolean) => Promise<unknown>>> = {
  async assignment(assignmentId, published) {
    const { version } = await read("assignments.getAssignment", { assignmentId });
    return command("assignments.updateAssignment", { assignmentId, version, published });
  },
  async quiz(quizId, published) {
    const { version } = await read("quizzes.getQuiz", { quizId });
    return command("quizzes.updateQuiz", { quizId, version, published });
  },
};

export function isPublishable({ kind }: Pick<ContentsItem, "kind">): boolean {
  return kind === "material" || kind in publishers;
}

export async function publishItems(
  courseId: string,
  items: readonly ContentsItem[],
  published: boolean,
): Promise<void> {
  const ids = items.filter(({ material }) => material !== null).map(({ id }) => id);
  for (const materialIds of batchesOf(ids, publishedAtOnceMax)) {
    await command("materials.publishMaterials", { courseId, materialIds, published });
  }
  for (const { id, kind } of items) await publishers[kind]?.(id, published);
}

/** It can show an item to students. The editor says so, and offers to undo it. */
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
