/** Groups turns that ask the same, and removes what students wrote about who they are. */
import { hash } from "node:crypto";
import { foldName, sanitizeText } from "#base/folding.ts";
import type { Database } from "#engines/store/port.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { namesAround, Redactor } from "#slices/language-models/api.ts";
import type { SharedTurn } from "./shared-turns.ts";

export interface AskedQuestion {
  /** The same for questions that only differ in case, spaces and their last mark. */
  readonly key: string;
  readonly question: string;
  readonly comments: string[];
  /** The students who asked it with their name. */
  readonly names: string[];
  /** Newest first. */
  readonly turns: readonly [SharedTurn, ...SharedTurn[]];
}

/** The distinct questions among these turns, in alphabetical order, and the function that cleaned their texts. */
export async function askedQuestions(database: Database, courseId: string, turns: readonly SharedTurn[]) {
  const people = await peopleByIds(
    database,
    turns.filter(({ isNamed }) => isNamed).map(({ person_id }) => person_id),
  );
  // Blank out everyone's names. If only the askers' names were blanked, a blank would reveal who has asked something.
  const redactor = new Redactor(await namesAround(database, { courseId, personId: "" }));
  const redact = (text: string) => (text === "" ? "" : redactor.blank(sanitizeText(text)));
  const cleaned = turns.map((turn) => ({ ...turn, question: redact(turn.question) }));
  const groups = Map.groupBy(cleaned, ({ question }) =>
    foldName(question)
      .trim()
      .replace(/ ?[?.!]$/, ""),
  );
  const questions = [...groups]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([folded, group]): AskedQuestion => {
      const same = group as [SharedTurn, ...SharedTurn[]];
      const distinct = (textOf: (turn: SharedTurn) => string) =>
        [...new Set(same.map(textOf))].filter((text) => text !== "").sort();
      return {
        key: hash("sha256", folded, "base64url"),
        question: same[0].question,
        comments: distinct(({ rating_comment }) => redact(rating_comment)),
        names: distinct(({ isNamed, person_id }) => (isNamed ? (people.get(person_id)?.name ?? "") : "")),
        turns: same,
      };
    });
  return { questions, redact };
}
