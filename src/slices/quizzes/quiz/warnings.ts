/** What instructors should know about the questions of a quiz before students take it. */

import type { Asking } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import {
  currentItems,
  itemsInPools,
  leadingItems,
  listedItems,
  optionWarnings,
  usesOfItems,
} from "#slices/question-bank/api.ts";
import type { QuizzesTable } from "../tables.ts";
import { itemsMax } from "./part-schema.ts";
import { fixedIdsOf, type Readiness } from "./parts.ts";

/** A whole term of quizzes can share one pool. */
const othersMax = 5;

/** Sentences about its questions, and about other work that would give them away, or that it would give away. */
export async function quizWarnings(
  looking: Omit<Asking, "actor">,
  quiz: QuizzesTable,
  { pools }: Readiness,
): Promise<string[]> {
  const { parts } = quiz;
  const drawn = [...pools.values()].flatMap((pool) => pool.slice(0, itemsMax));
  const ids = [...new Set([...fixedIdsOf(parts), ...drawn.map(({ itemId }) => itemId)])].slice(0, itemsMax);
  const uses = await usesOfItems(looking, quiz.course_id, ids);
  const pending = uses.filter(({ pendingSince }) => pendingSince !== null);
  const isPending = pending.some(({ id }) => id === quiz.id);
  const others = uses.filter(
    (use) => use.id !== quiz.id && (pending.includes(use) || (isPending && use.state === "open")),
  );
  return [
    ...(await questionWarnings(looking.database, quiz)),
    ...others.slice(0, othersMax).map(({ id, title, state }) => {
      if (state === "open" && !quiz.published && id < quiz.id)
        return `“${title}” has some of the same questions, and can show their answers until you publish this quiz.`;
      return !quiz.graded || state === "open"
        ? `“${title}” has some of the same questions. The ungraded one shows no answers until the graded one is over.`
        : `“${title}” is also graded and has some of the same questions, so one could give away the other.`;
    }),
  ];
}

/** A sentence for each question that has a warning, with its title. Draws can reach the whole bank, so it looks at no more than a quiz can have. */
async function questionWarnings(database: Database, quiz: QuizzesTable): Promise<string[]> {
  const { parts } = quiz;
  const pools = parts
    .flatMap(({ slots }) => slots.flatMap(({ draw }) => draw?.pool ?? []))
    .filter(({ type = "multiple_choice" }) => type === "multiple_choice");
  const fixed = await listedItems(database, quiz.course_id, fixedIdsOf(parts));
  const drawn = await itemsInPools(
    database,
    quiz.course_id,
    pools.map((pool) => ({ ...pool, type: "multiple_choice" })),
  );
  const candidates = [
    ...fixedIdsOf(parts).flatMap((id) => fixed.get(id) ?? []),
    ...drawn.flatMap((pool) => pool.slice(0, itemsMax)),
  ];
  const distinct = [...new Map(candidates.map((item) => [item.itemId, item])).values()];
  const { leading } = await leadingItems(database, distinct.slice(0, itemsMax));
  const ids = leading.map(({ itemId }) => itemId);
  const items = await currentItems(database, quiz.course_id, ids);
  return ids.flatMap((id) => {
    const item = items.get(id);
    return item === undefined
      ? []
      : optionWarnings(item.content).map((warning) => `“${item.title}”: ${warning}`);
  });
}
