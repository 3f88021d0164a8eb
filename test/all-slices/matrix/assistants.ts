/** The tools of AI assistants, in the school for the authorization matrix. */
import type { JsonObject } from "#base/json.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { TestKernel } from "#kernel/testing.ts";
import type { PracticeTables } from "#slices/practice/tables.ts";

/** Adds a drafted card, and returns inputs by slice. The card is written directly, because nothing is indexed here. */
export async function assistantInputs(
  kernel: TestKernel,
  { courseId, materialId }: Readonly<Record<"courseId" | "materialId", string>>,
) {
  const card = { term: "Organ", definition: "A group of tissues." };
  const draftId = kernel.kernel.newId(kernel.clock.now());
  await kernel.kernel.store.write(({ database }) =>
    tablesOf<PracticeTables>(database)
      .insertInto("practice_card_drafts")
      .values({
        ...card,
        course_id: courseId,
        id: draftId,
        material_id: materialId,
        quote: "",
        heading: "",
        place: "",
        assistant: "Helper",
      })
      .execute(),
  );
  const passageIds = [`${materialId}/first`];
  const wrong = ["A wall", "A gland"].map((answer) => ({ answer, feedback: "" }));
  const question = {
    passageIds,
    source: "",
    question: "What is it?",
    explanation: "",
    correct: "A cell",
    wrong,
  };
  return {
    assistants: {
      listTaughtCourses: {},
      listMaterials: { courseId },
      readMaterial: { courseId, materialId },
      draftPage: { courseId, title: "Cells", sections: [{ text: "Cells divide.", passageIds }] },
    },
    bank: {
      readQuestions: { courseId },
      draftQuestions: { courseId, title: "Cells", questions: [question] },
    },
    slides: { draftDeck: { courseId, title: "Cells", slides: [{ slide: { title: "Cells", cover: {} } }] } },
    practice: {
      draftCards: { courseId, cards: [{ ...card, source: "", passageIds }] },
      listCardDrafts: { courseId },
      reviewCardDraft: { courseId, draftId, isAccepted: true },
    },
  } satisfies Record<string, Record<string, JsonObject>>;
}
