/** An instructor at work on decks, for tests and the proof. */

import { readFileSync } from "node:fs";
import type { z } from "zod";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { consentSlice } from "#slices/consent/slice.ts";
import type { BuiltCourse } from "../courses/fixtures.ts";
import { languageModelsSlice } from "../language-models/slice.ts";
import { materialsSlice } from "../materials/slice.ts";
import { searchSlice } from "../search/slice.ts";
import { slidesSlice } from "./slice.ts";

export const slicesForSlides = [materialsSlice, searchSlice, consentSlice, languageModelsSlice, slidesSlice];

type Operation = (typeof slidesSlice.operations)[number];
type Named<Name> = Extract<Operation, { name: Name }>;

export function instructorOf({ test, people: { instructor }, course: { courseId } }: BuiltCourse) {
  const settle = () => test.kernel.settle();
  const upload = (name: string, bytes: Uint8Array) => test.upload(`person:${instructor.id}`, name, bytes);
  const call = <Name extends Operation["name"]>(name: Name, input: z.input<Named<Name>["input"]>) =>
    test.must<z.output<Named<Name>["output"]>>(instructor.token, name, input as JsonObject);
  return {
    call,
    settle,
    upload,
    async addPage(title: string, text: string, published: boolean) {
      const { materialId } = await test.must<{ materialId: string }>(
        instructor.token,
        "materials.createPage",
        { courseId, title, text, published },
      );
      await settle();
      return materialId;
    },
    /** Accepts the outline as it is, and waits for the slides. */
    async writeDeck(input: Omit<z.input<Named<"slides.createDeck">["input"]>, "courseId">) {
      const { deckId } = await call("slides.createDeck", { courseId, ...input });
      await settle();
      await call("slides.writeSlides", {
        deckId,
        version: (await call("slides.getDeck", { deckId })).deck.version,
      });
      await settle();
      return deckId;
    },
    async exportFile(input: z.input<Named<"slides.exportDeck">["input"]>) {
      const { exportId } = await call("slides.exportDeck", input);
      await settle();
      const { file, warnings } = await call("slides.getDeckExport", { exportId });
      const path = await test.kernel.services.blobs.localPath(present(file, "the export has a file").sha256);
      return { bytes: readFileSync(path), warnings };
    },
  };
}
