/** Chooses the items of an attempt: unseen ones first, and none twice. */

import type { Kysely } from "kysely";
import { lookUp } from "#base/look-up.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { fitTogether, itemsInPools, listedItems, type PoolItems } from "#slices/question-bank/api.ts";
import { quizzesByIds } from "../quiz/quizzes.ts";
import type { QuizAnswersTable, QuizzesTable, QuizzesTables } from "../tables.ts";

export type DrawnItem = Pick<
  QuizAnswersTable,
  "position" | "part_id" | "slot_id" | "item_id" | "item_version" | "seed" | "points_max_hundredths"
>;
type Bytes = (count: number) => Uint8Array;
type Candidate = { readonly itemId: string; readonly version: number };

export const drawRefusals = {
  too_few_items: "failed_precondition",
  quiz_too_large: "failed_precondition",
} as const;

/** The items in order, each with its current version and its own seed. `seen` says how often a student had each. */
export async function drawItems(
  db: Kysely<QuizzesTables>,
  quiz: QuizzesTable,
  { random, seen = new Map() }: { readonly random: Bytes; readonly seen?: ReadonlyMap<string, number> },
): Promise<DrawnItem[]> {
  const places = quiz.parts.flatMap(({ partId, slots, shuffle }) => {
    const own = slots.flatMap((slot) =>
      Array.from({ length: slot.draw?.count ?? 1 }, () => ({ ...slot, partId })),
    );
    return shuffle ? [...inRandomOrder(own, random)] : own;
  });
  const fixed = await listedItems(
    db,
    quiz.course_id,
    places.flatMap(({ itemId }) => itemId ?? []),
  );
  const drawing = places.filter((place) => place.draw !== null);
  const pools = await itemsInPools(
    db,
    quiz.course_id,
    drawing.flatMap(({ draw }) => draw?.pool ?? []),
    new Set(fixed.keys()),
  );
  // However pools overlap, none needs more candidates than the quiz has draws.
  const candidates = new Map(
    [...new Set(pools)].map((pool) => [pool, leastSeen(pool, { seen, random, count: drawing.length })]),
  );
  const wishes = places.map((place): readonly Candidate[] =>
    place.draw === null
      ? [lookUp(fixed, place.itemId) ?? []].flat()
      : (candidates.get(pools[drawing.indexOf(place)] ?? []) ?? []),
  );
  const chosen = distinctChoices(wishes);
  if (!(await fitTogether(db, chosen)))
    throw new Refusal(
      "quiz_too_large",
      "The questions of this quiz are too long together. An instructor needs to shorten or remove some.",
    );
  return places.map(({ partId, slotId, points }, position) => {
    const item = chosen[position];
    if (item === undefined)
      throw new Refusal(
        "too_few_items",
        "The question bank has too few questions for this quiz. An instructor needs to add some.",
      );
    return {
      position,
      part_id: partId,
      slot_id: slotId,
      item_id: item.itemId,
      item_version: item.version,
      seed: Buffer.from(random(4)).readUInt32BE(),
      points_max_hundredths: Math.round(points * 100),
    };
  });
}

/** The title of a quiz and one draw of its items, for playing it elsewhere. Null if the course has no such quiz. */
export async function drawQuiz(
  database: Database,
  { courseId, quizId }: { readonly courseId: string; readonly quizId: string },
  random: Bytes,
): Promise<{ readonly title: string; readonly itemIds: string[] } | null> {
  const [quiz] = await quizzesByIds(database, [quizId]);
  if (quiz?.course_id !== courseId) return null;
  const drawn = await drawItems(tablesOf<QuizzesTables>(database), quiz, { random });
  return { title: quiz.title, itemIds: drawn.map(({ item_id }) => item_id) };
}

/**
 * A different item from each list, as near the front as possible. Pools can overlap, so an earlier choice moves if it
 * blocks a later one (augmenting paths; Kuhn, 1955). Stops at the first list for which nothing is left.
 */
export function distinctChoices<Item extends { readonly itemId: string }>(
  lists: readonly (readonly Item[])[],
): Item[] {
  const chosen: Item[] = [];
  const owners = new Map<string, number>();
  function choose(at: number, asked: Set<number>): boolean {
    if (asked.has(at)) return false;
    asked.add(at);
    const list = lists[at] ?? [];
    const item =
      list.find(({ itemId }) => !owners.has(itemId)) ??
      list.find(({ itemId }) => choose(owners.get(itemId) ?? at, asked));
    if (item === undefined) return false;
    owners.set(item.itemId, at);
    chosen[at] = item;
    return true;
  }
  for (const at of lists.keys()) if (!choose(at, new Set())) break;
  return chosen;
}

/** Up to `count` random items of a pool, those that the student has seen least often first. */
function leastSeen(
  pool: PoolItems,
  { seen, random, count }: { seen: ReadonlyMap<string, number>; random: Bytes; count: number },
): Candidate[] {
  const timesSeen = ({ itemId }: Candidate) => seen.get(itemId) ?? 0;
  const taken: Candidate[] = [];
  let unseen = 0;
  for (const item of inRandomOrder(pool, random)) {
    taken.push(item);
    if (timesSeen(item) === 0 && ++unseen === count) break;
  }
  return taken.sort((one, other) => timesSeen(one) - timesSeen(other)).slice(0, count);
}

/** Shuffles only as far as values are asked for (Fisher-Yates), because a pool can have thousands. */
function* inRandomOrder<Value>(
  values: Pick<readonly Value[], "length" | "at">,
  random: Bytes,
): Generator<Value> {
  /** The positions whose value was replaced by a later one, so that the pool needn't be copied. */
  const moved = new Map<number, number>();
  for (let left = values.length; left > 0; left--) {
    const at = random(4).reduce((number, byte) => number * 256 + byte, 0) % left;
    yield values.at(moved.get(at) ?? at) as Value;
    moved.set(at, moved.get(left - 1) ?? left - 1);
  }
}
