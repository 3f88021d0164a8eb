/** A deck for the authorization matrix, and an input for each operation on it. */
import { readFileSync } from "node:fs";
import type { TestKernel } from "#kernel/testing.ts";
import { sampleImage } from "#slices/slides/fixtures.ts";

export async function deckInputs(
  kernel: TestKernel,
  teacher: { readonly id: string; readonly token: string },
  courseId: string,
) {
  const must = (name: string, input: Parameters<TestKernel["must"]>[2]) =>
    kernel.must<Record<string, string>>(teacher.token, `slides.${name}`, input);
  const slide = { title: "Tides", cover: {} };
  const { deckId = "" } = await must("createDeck", { courseId, title: "Tides" });
  await must("writeSlides", { deckId, version: 1 });
  const { slideId = "" } = await must("addSlide", { deckId, slide });
  const uploadId = await kernel.upload(`person:${teacher.id}`, "orion.png", readFileSync(sampleImage));
  const { imageId = "" } = await must("addDeckImage", { deckId, uploadId });
  const { exportId = "" } = await must("exportDeck", { deckId, format: "pdf" });
  return {
    createDeck: { courseId, title: "Waves" },
    listDecks: { courseId },
    getDeck: { deckId },
    updateDeck: { deckId, version: 2, theme: "night" },
    writeSlides: { deckId, version: 2 },
    stopWriting: { deckId },
    removeDeck: { deckId },
    drawSlides: { deckId },
    addSlide: { deckId, slide },
    updateSlide: { slideId, version: 2, slide },
    moveSlide: { slideId, position: 0 },
    lockSlide: { slideId, isLocked: true },
    regenerateSlides: { deckId, slideIds: [slideId] },
    removeSlide: { slideId },
    addDeckImage: { deckId, uploadId },
    downloadDeckImage: { imageId },
    exportDeck: { deckId, format: "pptx" },
    getDeckExport: { exportId },
    downloadDeck: { exportId },
  };
}
