/** What instructors should know about the questions of a quiz before students take it. */
import type { Database } from "#engines/store/port.ts";
import { currentItems, itemsInPool } from "#slices/items/api.ts";
import type { QuizzesTable } from "../tables.ts";
import { sectionsOf } from "./quizzes.ts";
import { itemsMax } from "./section-schema.ts";
import { fixedIdsOf } from "./sections.ts";

/** Draws can reach the whole bank, so only this many pools are searched, for as many items as a quiz can have. */
const poolsMax = 20;

/** A sentence for each question that has a warning, with its title. */
export async function quizWarnings(database: Database, quiz: QuizzesTable): Promise<string[]> {
  const sections = sectionsOf(quiz);
  const pools = sections
    .flatMap(({ slots }) => slots.flatMap(({ draw }) => draw?.pool ?? []))
    .filter(({ type = "multiple_choice" }) => type === "multiple_choice");
  const distinct = new Map(pools.map((pool) => [JSON.stringify(pool), pool]));
  const ids = new Set(fixedIdsOf(sections));
  for (const pool of [...distinct.values()].slice(0, poolsMax)) {
    if (ids.size >= itemsMax) break;
    const drawn = await itemsInPool(database, quiz.course_id, { ...pool, type: "multiple_choice" });
    for (const { itemId } of drawn) ids.add(itemId);
  }
  const items = await currentItems(database, quiz.course_id, [...ids].slice(0, itemsMax));
  return [...ids].flatMap((id) => {
    const item = items.get(id);
    return item === undefined ? [] : item.warnings.map((warning) => `“${item.title}”: ${warning}`);
  });
}
