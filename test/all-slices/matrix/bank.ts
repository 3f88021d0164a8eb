/** The question bank in the school for the authorization matrix. */
import type { JsonObject } from "#base/json.ts";
import type { TestKernel } from "#kernel/testing.ts";

/** Adds an item, and returns an input for each operation of the bank. */
export async function bankInputs(
  kernel: TestKernel,
  token: string,
  courseId: string,
): Promise<Record<string, JsonObject>> {
  const content = { type: "short_text", text: "What holds a cell's DNA?", answers: [{ text: "nucleus" }] };
  const { itemId } = await kernel.must<{ itemId: string }>(token, "question-bank.createItem", {
    courseId,
    content,
  });
  return {
    createItem: { courseId, content },
    updateItem: { itemId, version: 1, title: "DNA" },
    getItem: { itemId },
    listItems: { courseId },
    getBank: { courseId },
    listKeysToReview: { courseId },
    confirmKeys: { courseId, ids: [itemId] },
    organizeItems: { courseId, itemIds: [itemId], addTags: ["cells"] },
    copyItems: { courseId, fromCourseId: courseId, itemIds: [itemId] },
    listItemVersions: { itemId },
    restoreItemVersion: { itemId, version: 1, fromVersion: 1 },
    addItemImage: { courseId, uploadId: "any" },
    tryItem: { courseId, content },
    getItemImages: { courseId },
  };
}
