import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { encodeCursor, offsetOf, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { closedAmong, coursesOf } from "#slices/courses/api.ts";
import type { Search } from "./access.ts";
import { find, placed, progressOf, resultsOf, type Scope, scopeOf } from "./find.ts";
import { searches } from "./policy.ts";
import { IndexProgress, inCourseField, kindsField, SearchResult, textField } from "./schema.ts";
import { operation } from "./tables.ts";

/** Finds what contains the words or means the same, best first. Each result opens at the places that it names. */
export const search = operation({
  name: "search.search",
  summary: "Searches the courses, materials, assignments, announcements and questions that you can see.",
  kind: "read",
  tool: true,
  input: z.strictObject({
    text: textField,
    courseId: inCourseField,
    kinds: kindsField,
    wait: z.boolean().default(false).meta({
      description: "Waits a moment if the index doesn't yet include something you've already seen.",
    }),
    ...pageFields,
  }),
  output: pageOf(SearchResult).extend({
    match: z.enum(["all", "some"]).meta({
      description:
        "`some` means that no result contains all the words. They have some of them, or a similar meaning.",
    }),
    suggestion: z.string().nullable().meta({
      description: "A correction for a search with few results. It always finds something.",
    }),
    index: IndexProgress,
    paused: z
      .array(serverText)
      .meta({ description: "Says why, for each of your courses that was left out." }),
  }),
  recheckMs: ({ index }) => (index.isReading || !index.isCurrent ? 4_000 : null),
  policy: searches,
  refusals: { closed_book: "forbidden" },
  examples: [
    { summary: "Everything about shadows", input: { text: "shadow" } },
    { summary: "A phrase, only in materials", input: { text: '"size of the Earth"', kinds: ["material"] } },
  ],
  async prepare({ input, actor, now, read, textIndex, embedder, slices }) {
    const { text: words, courseId, limit } = input;
    const kinds = input.kinds ?? null;
    const one: Search = { read, textIndex, embedder, actor, now, slices };
    const index = await progressOf(one, input);
    const scope = await scopeOf(one, { kinds, courseId });
    const { found, match, corrected } = await find(one, scope, { words, manner: "search" });
    const isPoor = found.length === 0 || match === "some";
    // The offset counts only the results that were shown. Counting all checked results would reveal that there are hidden ones.
    const from = offsetOf(input);
    return {
      placed: await placed(one, found.slice(from, from + limit), corrected ?? words),
      nextCursor: found.length > from + limit ? encodeCursor([from + limit]) : null,
      match: found.length === 0 ? ("all" as const) : match,
      suggestion: corrected ?? (isPoor ? await suggestionFor(one, scope, words) : null),
      index,
    };
  },
  async handle({ input, actor, db, now, facts, slices }) {
    const { placed: shown, ...rest } = facts;
    const asking = { database: db, actor, now, slices };
    const { courseId } = input;
    const courses = courseId === undefined ? await coursesOf(db, actor) : [{ courseId }];
    const paused = (await closedAmong(asking, courses, { isSearch: true })).map(({ message }) => message);
    if (courseId !== undefined && paused[0])
      throw new Refusal("closed_book", paused[0], { kind: "forbidden" });
    return { items: await resultsOf(asking, shown, input.courseId), paused, ...rest };
  },
});

/** The index may know words from things the person can't see, so we only suggest words that find something for them. */
async function suggestionFor(one: Search, scope: Scope, words: string): Promise<string | null> {
  for (const correction of await one.textIndex.corrections(words)) {
    const { found } = await find(one, scope, { words: correction, manner: "all" });
    if (found.length > 0) return correction;
  }
  return null;
}
