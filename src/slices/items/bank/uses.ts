/** Where the questions of the bank are asked. Features that would show students a key ask here first. */
import type { Database } from "#engines/store/port.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";
import type { ItemPool } from "../schema.ts";

/**
 * `reserved`: the keys must stay secret. `open`: it isn't graded, but students can still take it. `revealed`: it's over
 * for everyone, and students may see the keys. They were asked the questions as those were at `askedAt`.
 */
export type UseState =
  | { readonly state: "reserved" | "open" }
  | { readonly state: "revealed"; readonly askedAt: number };

/** A quiz or game, with the questions that it asks and the pools that it draws from. */
export type ItemUse = UseState & {
  readonly title: string;
  readonly itemIds: readonly string[];
  readonly pools: readonly ItemPool[];
};

/** Lists all uses in a course, drafts included. */
export const itemUses =
  contributionPoint<
    (
      database: Database,
      question: { readonly courseId: string; readonly now: number },
    ) => Promise<readonly ItemUse[]>
  >();
