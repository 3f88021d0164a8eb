/** Compares what the school with a term's work answers after an update with what 0.3 answered. */
import { readFileSync } from "node:fs";
import { termFile } from "./kept-term.ts";
import type { Part } from "./readings.ts";
import { differences } from "./tables.ts";

/** Whether a difference is only that work which 0.3 gave no weight is now in a category of weight 0. */
export function isOnlyNewCategory(difference: string): boolean {
  const [was = "", is = ""] = difference.slice(difference.indexOf(" was ") + " was ".length).split(", is ");
  const sorted = (values: string) =>
    values
      .split(/(?<=\)) /)
      .sort()
      .join(" ");
  // The migration gives it a UUID of version 8.
  const withoutIt = is
    .replace(/ ?\(No weight, 0, 0\) ?/, " ")
    .replace(/\w{8}-\w{4}-8\w{3}-\w{4}-\w{12}/, "-");
  return withoutIt !== is && sorted(withoutIt.trim()) === sorted(was);
}

/** How the answers from `readTerm` differ from those of 0.3. */
export function differencesIn(answers: Record<Part, string>): Record<Part, string[]> {
  const of = (part: Part) => differences(readFileSync(termFile(`${part}.txt`), "utf8"), answers[part]);
  // A graded live game now has its empty column before it's played, so that it can be given a category.
  // The list of quizzes now shows a grade from the gradebook, which already counted.
  const allowed = /, Live game, \w+: new, |quizzes.listQuizzes items, Midterm, cleo: mine.points/;
  const facts = of("facts").filter((line) => !allowed.test(line) && !isOnlyNewCategory(line));
  return { facts, states: of("states"), lists: of("lists") };
}

/** The file that lists what differs from 0.3 on purpose. Dates, totals and settings have none. */
export const intendedFile = (part: Exclude<Part, "facts">) => termFile(`${part}-changed.txt`);

export const intended = (part: Exclude<Part, "facts">) =>
  readFileSync(intendedFile(part), "utf8").split(/\r?\n/).filter(Boolean);
