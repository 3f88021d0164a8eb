/** Which work asks the questions of the bank, and whether a student may have their keys. */

import { assert } from "#base/assert.ts";
import { hasPassed } from "#base/time.ts";
import type { ItemUse } from "#contributions/grades.ts";
import type { Asking, Looking } from "#contributions/subject.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import {
  commonDates,
  deletedIdsIn,
  loadItemUses,
  ownStandings,
  shownDates,
  workContents,
  workInCourse,
  workOpenTo,
} from "#slices/activities/api.ts";
import { type InCourse, loadAssigned, teaches } from "#slices/courses/api.ts";
import { solutionOf } from "../item/solution.ts";
import { ItemPool } from "../schema.ts";
import { listedItems } from "./look-ups.ts";
import { itemsInPools, poolHasAny } from "./pools.ts";

/** The work that asks one of these items, or can draw it. */
export async function usesOfItems(
  looking: Looking,
  courseId: string,
  ids: readonly string[],
): Promise<ItemUse[]> {
  const items = await listedItems(looking.database, courseId, ids);
  return (await loadItemUses(looking, courseId)).filter(
    ({ itemIds, pools }) =>
      itemIds.some((id) => items.has(id)) || pools.some((pool) => poolHasAny(pool, [...items.values()])),
  );
}

/** What an instructor agreed to reveal: the graded work with these ids, or all of it, as it was at that time. */
export interface Confirmation {
  readonly at: number;
  readonly ids?: readonly string[] | undefined;
}

/** The time alone isn't enough, because a question can join a pool without any change to the work that draws from it. */
export const isConfirmed = ({ id, pendingSince }: ItemUse, { at, ids }: Confirmation): boolean =>
  pendingSince === null || (pendingSince <= at && (ids?.includes(id) ?? true));

/** Work that is about to show keys, by its own rules. */
interface Showing extends InCourse {
  readonly id: string;
  readonly itemIds: readonly string[];
  readonly isGraded: boolean;
  readonly confirmed: Confirmation;
  /** A live game can't be played later, so of the confirmed work, only a running attempt keeps a student out. */
  readonly isLive?: boolean;
}

/** Gives the key of a question. Null while other work reserves the keys. Other slices only get it from this file. */
export type Keys = typeof solutionOf | null;

/** The keys for someone who teaches. `system` is for code without a caller, and an architecture test lists its uses. */
export function staffKeys(reader: InCourse | "system"): NonNullable<Keys> {
  assert(reader === "system" || teaches(reader.access), "students get their keys from loadKeys");
  return solutionOf;
}

/**
 * Hands out keys. Other graded work reserves them while the student has it open, and while it's still to come, unless
 * that was confirmed. It's all or none, because a gap would tell which question that work has.
 */
export async function loadKeys(asking: Asking, showing: Showing): Promise<Keys> {
  const { courseId, itemIds, confirmed, isLive } = showing;
  if (teaches(showing.access) || itemIds.length === 0) return solutionOf;
  const pending = (await usesOfItems(asking, courseId, itemIds)).filter(
    ({ id, pendingSince }) => id !== showing.id && pendingSince !== null,
  );
  if (pending.length === 0) return solutionOf;
  const unconfirmed = pending.filter((use) => !isConfirmed(use, confirmed)).map(({ id }) => id);
  if (unconfirmed.length > 0 && (await isAnyToCome(asking, showing, unconfirmed))) return null;
  const open = await workOpenTo(asking, courseId, (work) => pending.some(({ id }) => id === work.id));
  const isReserved = open.some(
    ({ id, endsAt, attempt }) =>
      unconfirmed.includes(id) ||
      attempt === "running" ||
      (!isLive && !hasPassed(endsAt ?? Infinity, asking.now)),
  );
  return isReserved ? null : solutionOf;
}

/**
 * Whether any of this work is still upcoming. Work that never closes stops being upcoming once the student has submitted it, even
 * if it's still open to them.
 */
async function isAnyToCome(asking: Asking, showing: Showing, ids: readonly string[]): Promise<boolean> {
  const { database } = asking;
  const { courseId } = showing;
  if ((await deletedIdsIn(database, courseId)).some((id) => ids.includes(id))) return true;
  // A draft may never be published, so it doesn't stop what was there before it. Ids sort by age.
  const work = (await workInCourse(asking, courseId)).filter(
    ({ id, published }) => ids.includes(id) && (published || id <= showing.id),
  );
  const standingIn = await ownStandings(asking, work);
  const assigned = await loadAssigned(database, [courseId], []);
  return work.some(
    (each) =>
      assigned
        .allDates(each.id, shownDates(each.declared, each, commonDates(each)))
        .some((dates) => dates.closesAt !== null) || !standingIn(each).isSubmitted,
  );
}

export const keyRefusals = { exam_in_progress: "failed_precondition" } as const;

/** The refusal while graded work reserves the answer keys. It doesn't name that work, because this would reveal what the work asks. */
export const keysReserved = (): Refusal =>
  new Refusal("exam_in_progress", "This is paused until some graded work in the course is over.");

/**
 * Like `loadKeys`, for use before an answer is scored. If the keys are reserved, ungraded work is refused, because students could
 * try out guesses there for free.
 */
export async function requireKeys(asking: Asking, showing: Showing): Promise<Keys> {
  const keys = await loadKeys(asking, showing);
  if (keys === null && !showing.isGraded) throw keysReserved();
  return keys;
}

/** The questions that this work asks or can draw. */
export const questionsOfWork = workContents(async ({ database, itemUses }, courseId, workIds) => {
  const uses = itemUses.filter(({ id }) => workIds.includes(id));
  const asked = await listedItems(database, courseId, [...new Set(uses.flatMap(({ itemIds }) => itemIds))]);
  const pools = await itemsInPools(
    database,
    courseId,
    uses.flatMap(({ pools }) => pools.map((pool) => ItemPool.parse(pool))),
  );
  // Tags, category and difficulty are left out. They only decide which pools a question is in, and the pools are compared too.
  const named = [...asked.values()].map(({ tags, category, difficulty, updatedAt, ...item }) => item);
  return [named, ...[...new Set(pools)].map((pool) => pool.slice(0, pool.length))].map((items) =>
    items
      .map((item) => JSON.stringify(item))
      .sort()
      .join(),
  );
});
