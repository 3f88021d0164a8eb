/** Decks belong to the course, and stay when a person is erased. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { DecksTables } from "./tables.ts";

export const decksPerson = personLifeFor<DecksTables>()({
  tables: {
    decks: { key: ["id"], authored: ["updated_by"] },
    deck_slides: { key: ["id"], authored: ["updated_by"] },
    deck_images: "nobody",
    deck_exports: "nobody",
  },
});
