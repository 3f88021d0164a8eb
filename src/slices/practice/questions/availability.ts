/** Decides whether a question of the bank may be practiced. Practice shows the key, so everything asks here. */

import { z } from "zod";
import type { ItemUse } from "#contributions/grades.ts";
import { isGradedByHand, type ListedItem, poolHasAny } from "#slices/question-bank/api.ts";
import type { PracticeRules } from "../rules/rules.ts";

export const Availability = z
  .enum(["revealed", "allowed", "unused", "in_use", "excluded", "reserved", "manual"])
  .meta({
    id: "PracticeAvailability",
    description:
      "In practice: `revealed` (students have been shown its answer) and `allowed` (by an instructor). Not until it's allowed: `unused`, `in_use` (in something ungraded that is still open) and `excluded`. Never: `reserved` (by an exam, a draft or graded work) and `manual` (graded by hand).",
  });
export type Availability = z.output<typeof Availability>;

/** Whether students can get the question. */
export const isInPractice = (availability: Availability): boolean =>
  availability === "revealed" || availability === "allowed";

/**
 * Without any setup, a question is in practice once a quiz or game that is over has shown its answer. One that nothing
 * has asked yet may be meant for an exam. `decidedBy` is the title of the quiz or game that decides, or empty.
 */
export function availabilityOf(
  item: ListedItem,
  uses: readonly ItemUse[],
  { allowed, excluded }: Pick<PracticeRules, "allowed" | "excluded">,
): { readonly availability: Availability; readonly decidedBy: string } {
  const decided = (availability: Availability, use?: ItemUse) => ({
    availability,
    decidedBy: use?.title ?? "",
  });
  if (isGradedByHand(item.type)) return decided("manual");
  const own = uses.filter(
    ({ itemIds, pools }) => itemIds.includes(item.itemId) || pools.some((pool) => poolHasAny(pool, [item])),
  );
  const reserving = own.find(({ state }) => state === "reserved");
  if (reserving !== undefined) return decided("reserved", reserving);
  if (item.isArchived || excluded.has(item.itemId)) return decided("excluded");
  if (allowed.has(item.itemId)) return decided("allowed");
  const open = own.find(({ state }) => state === "open");
  if (open !== undefined) return decided("in_use", open);
  // A question that was rewritten or added to the pool afterward is one that students haven't seen.
  const revealing = own.find((use) => use.state === "revealed" && item.updatedAt <= use.askedAt);
  return revealing === undefined ? decided("unused") : decided("revealed", revealing);
}
