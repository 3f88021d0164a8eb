/** Generated questions in the school for the authorization matrix. */
import type { JsonObject } from "#base/json.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { TestKernel } from "#kernel/testing.ts";
import { NewItem } from "#slices/question-bank/schema.ts";
import type { QuestionBankTables } from "#slices/question-bank/tables.ts";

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
    "question-bank.generateItems",
    generateItems,
  );
  await kernel.must(token, "question-bank.stopGeneration", { generationId });
  const draftId = kernel.kernel.newId(kernel.clock.now());
  await kernel.kernel.store.write(({ database }) =>
    tablesOf<QuestionBankTables>(database)
      .insertInto("item_drafts")
      .values({
        id: draftId,
        course_id: courseId,
        generation_id: generationId,
        position: 0,
        state: "waiting",
        item: NewItem.parse({ content: { type: "essay", text } }),
        source: {
          title: "Cells",
          heading: "",
          place: "",
          path: "/",
          markdown: "",
          quote: "",
        },
        asked: { text, key: "", quote: "" },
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
