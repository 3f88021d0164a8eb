/** The server's types for items. */
import type { InputOf, OutputOf } from "../../../../src/app/client-types.ts";

export type StoredItem = OutputOf<"question-bank.getItem">["item"];
export type ListedItem = OutputOf<"question-bank.listItems">["items"][number];
export type ItemImage = OutputOf<"question-bank.getItem">["images"][number];
export type ItemContent = StoredItem["content"];
export type ItemType = ItemContent["type"];
export type NewItem = Pick<StoredItem, "content" | "title" | "category" | "tags" | "difficulty" | "points">;
export type ItemPool = Pick<StoredItem, "category" | "tags"> &
  Pick<InputOf<"question-bank.listItems">, "difficulty" | "type">;

export type Trial = NonNullable<OutputOf<"question-bank.tryItem">["trial"]>;
export type KeyReadings = NonNullable<OutputOf<"question-bank.tryItem">["readings"]>;
export type ShownItem = Trial["shown"];
export type ItemScore = Trial["score"];
export type ItemSolution = Trial["solution"];
export type ItemResponse = ItemSolution["response"];

export const itemTypes: readonly ItemType[] = [
  "single_choice",
  "multiple_choice",
  "true_false",
  "short_text",
  "numeric",
  "math",
  "steps",
  "matching",
  "ordering",
  "gap_text",
  "hotspot",
  "essay",
  "file_upload",
];
export const difficulties: readonly NewItem["difficulty"][] = ["easy", "medium", "hard"];
