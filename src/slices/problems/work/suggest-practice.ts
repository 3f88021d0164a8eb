/** What to study after losing points on a task. Nothing is better than something unrelated, so both parts can be missing. */

import { z } from "zod";
import { type Asking, pathField } from "#contributions/subject.ts";
import { sharedCount, termsOf } from "#engines/text-analysis/wording.ts";
import type { Search } from "#slices/search/api.ts";
import { organizationalMaterials, skillByTask } from "#slices/skills/api.ts";
import { searchTeaching, shownPassage, TeachingPassage } from "./find-slide.ts";
import { openProblems } from "./open-problems.ts";
import { problemsOfPerson } from "./own-problems.ts";

export const SuggestedPractice = z
  .object({
    passage: TeachingPassage.nullable().meta({ description: "Null if no material that you can open fits." }),
    problem: z
      .object({ sheetTitle: z.string(), label: z.string(), excerpt: z.string(), path: pathField })
      .meta({ id: "SuggestedProblem" })
      .nullable()
      .meta({ description: "Null if no problem that you can open fits." }),
  })
  .meta({ id: "SuggestedPractice" });

interface Missed {
  readonly courseId: string;
  /** The id under which the task is matched with a skill. */
  readonly taskId: string;
  readonly text: string;
  /** The SHA-256 of the file that states the task. It can be among the materials, but teaches nothing. */
  readonly sheet: string | undefined;
}

/** Unrelated tasks often have the same letters and small numbers. */
const wordsOf = (text: string) => new Set([...termsOf(text)].filter((term) => /\p{L}{2}|\p{Lo}/u.test(term)));

/** Whether a text has enough of a task's words: three and a third of them, or all of a short topic. */
function hasWordsOf(task: ReadonlySet<string>, text: string): boolean {
  const shared = sharedCount(task, wordsOf(text));
  return shared > 0 && shared >= Math.min(task.size, Math.max(3, task.size / 3));
}

/** Only from what the actor can open now. */
export async function suggestPractice(
  search: Search,
  missed: Missed,
): Promise<z.output<typeof SuggestedPractice>> {
  const { read, actor, now, slices } = search;
  return {
    passage: await passageFor(search, missed),
    problem: await read((database) => problemFor({ database, actor, now, slices }, missed)),
  };
}

async function passageFor(search: Search, { courseId, text, sheet }: Missed) {
  const words = wordsOf(text);
  if (words.size === 0) return null;
  const { found, passages } = await searchTeaching(search, { courseId, text });
  const organizational = await search.read((database) => organizationalMaterials(database, courseId));
  const best = passages
    .filter(({ sourceId, version }) => version !== sheet && !organizational.has(sourceId))
    .find(({ cosine, heading, text: body }) =>
      found.gate === null || cosine === null
        ? hasWordsOf(words, `${heading} ${body}`)
        : cosine >= found.gate.answer && sharedCount(words, wordsOf(`${heading} ${body}`)) > 0,
    );
  return best === undefined ? null : shownPassage(courseId, best);
}

/** Finds a problem on the same skill as the missed task, or else one that shares its words. Unfinished problems come first. */
async function problemFor(asking: Asking, { courseId, taskId, text }: Missed) {
  const own = await problemsOfPerson(asking, courseId);
  if (own.length === 0) return null;
  const texts = new Map((await openProblems(asking, courseId)).map((each) => [each.id, each.text]));
  const skillId = (await skillByTask(asking.database, courseId)).get(taskId);
  const words = wordsOf(text);
  const [best] = own
    .flatMap((problem) => {
      const stated = texts.get(problem.problemId) ?? "";
      const shared = sharedCount(words, wordsOf(stated));
      // Skills are matched automatically, so a match alone isn't enough.
      const fits = (problem.skillId === skillId && shared >= 2) || hasWordsOf(words, stated);
      return fits ? { ...problem, shared, isFinished: Number(problem.finishedAt !== null) } : [];
    })
    .sort((one, other) => one.isFinished - other.isFinished || other.shared - one.shared);
  if (best === undefined) return null;
  const { problemId: id, sheetTitle, label, excerpt } = best;
  return { sheetTitle, label, excerpt, path: `/courses/${courseId}/practice/problems/${id}` };
}
