/** Decks can quote drafts, so they're only for people who teach the course. Students get a PDF among the materials. */
import { courseRow, idField, onlyStaff } from "#slices/courses/api.ts";
import type { DeckRow, SlidesTables } from "./tables.ts";

export const deckIdField = idField("the deck");
export const slideIdField = idField("the slide");

export const deckRows = courseRow<SlidesTables>()({ table: "slide_decks", noun: "deck", idField: "deckId" });
const parentId = (row: { readonly deck_id: string }) => row.deck_id;
export const slideRows = deckRows.child({
  table: "slides",
  noun: "slide",
  idField: "slideId",
  parentId,
});
const imageRows = deckRows.child({ table: "slide_images", noun: "image", idField: "imageId", parentId });
const exportRows = deckRows.child({ table: "slide_exports", noun: "export", idField: "exportId", parentId });

const claim = "teaches the deck's course";
const exists = ({ row }: { readonly row: DeckRow }) => row.removed_at === null;
const inDeck = { exists: ({ parent }: { readonly parent: DeckRow }) => parent.removed_at === null };

export const isStaffOfDeck = deckRows.policy(claim, onlyStaff, { exists });
/** An export changes nothing that people see, so last year's slides can be downloaded too. */
export const exportsDeck = deckRows.policy(claim, onlyStaff, { exists, evenIfArchived: true });
export const isStaffOfSlide = slideRows.policy(claim, onlyStaff, inDeck);
export const isStaffOfImage = imageRows.policy(claim, onlyStaff, inDeck);
export const isStaffOfExport = exportRows.policy(claim, onlyStaff, inDeck);
