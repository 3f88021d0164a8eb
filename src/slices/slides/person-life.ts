/** Decks belong to the course, and stay when a person is erased. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { SlidesTables } from "./tables.ts";

export const slidesPerson = personLifeFor<SlidesTables>()({
  tables: {
    slide_decks: { key: ["id"], authored: ["updated_by"] },
    slides: { key: ["id"], authored: ["updated_by"] },
    slide_images: "nobody",
    slide_exports: "nobody",
  },
});
