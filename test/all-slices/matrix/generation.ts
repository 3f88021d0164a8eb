/** Generated questions in the school for the authorization matrix. */
import type { JsonObject } from "#base/json.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { TestKernel } from "#kernel/testing.ts";
import { NewItem } from "#slices/items/schema.ts";
import type { ItemsTables } from "#slices/items/tables.ts";

/** Adds a draft, and returns an input for each operation. The draft is written directly, because no jobs run here. */
export async function generationInputs(
  kernel: TestKernel,
  token: string,
  { courseId, materialId }: Readonly<Record<"courseId" | "materialId", string>>,
  text = "Describe a cell.",
): Promise<Record<string, JsonObject>> {
  const generateItems = { courseId, materialIds: [materialId] };
  const { generationId } = await kernel.must<{ generationId: string }>(
    token,
    "items.generateItems",
    generateItems,
  );
  await kernel.must(token, "items.stopGeneration", { generationId });
  const draftId = kernel.kernel.newId(kernel.clock.now());
  await kernel.kernel.store.write(({ database }) =>
    tablesOf<ItemsTables>(database)
      .insertInto("item_drafts")
      .values({
        id: draftId,
        course_id: courseId,
        generation_id: generationId,
        position: 0,
        state: "waiting",
        item: JSON.stringify(NewItem.parse({ content: { type: "essay", text } })),
        source: JSON.stringify({
          title: "Cells",
          heading: "",
          place: "",
          path: "/",
          markdown: "",
          quote: "",
        }),
        asked: JSON.stringify({ text, key: "", quote: "" }),
      })
      .execute(),
  );
  return {
    generateItems,
    listGenerations: { courseId },
    getGeneration: { generationId },
    reviewDraft: { draftId, decision: "accept" },
    stopGeneration: { generationId },
    deleteGeneration: { generationId },
  };
}
