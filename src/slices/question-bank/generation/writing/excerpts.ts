/** Chooses what a chat model is asked about: one idea in a few sentences. From a whole passage, small models pick trivia. */
import { setImmediate } from "node:timers/promises";
import { withoutBold } from "#engines/text-analysis/defined-terms.ts";
import { spread } from "#engines/text-analysis/focus.ts";
import { isHedged, type Statement, statementsOf } from "#engines/text-analysis/statements.ts";
import { shareIn, termsOf } from "#engines/text-analysis/wording.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import type { Writing } from "./question.ts";

export interface Excerpt {
  readonly passage: IndexedPassage;
  /** Markdown. */
  readonly text: string;
  /** Its sentences, in the words of the material. */
  readonly quotes: readonly string[];
  readonly givesReason: boolean;
}

const passagesMax = 500;
/** English words that signal a reason or a rule, which is worth asking about. In other languages, the rest of the score decides. */
const [reason, condition] = [/\bbecause\b|, so /i, /\b(?:if|when|once|unless|without)\b/i];
const lengths = { least: 70, most: 330 };

/** The best of each part of the text first, and those that have a question already last. */
export async function excerptsInTurn({ passages, asked }: Writing, count: number): Promise<Excerpt[]> {
  const all: ReturnType<typeof excerptsOf> = [];
  const said = new Set<string>();
  for (const passage of spread(passages, passagesMax)) {
    await setImmediate();
    for (const excerpt of excerptsOf(passage)) {
      // A chapter's summary repeats its definitions.
      const opening = [...termsOf(excerpt.text)].slice(0, 5).join();
      if (!said.has(opening)) all.push(excerpt);
      said.add(opening);
    }
  }
  const used = new Set(asked.map(({ quote }) => quote));
  const fresh = all.filter(({ quotes }) => !quotes.some((quote) => used.has(quote)));
  const parts = Map.groupBy(fresh, (_, at) => Math.floor((at * count) / fresh.length));
  const ranked = [...parts.values()].flatMap((part) =>
    part.sort((a, b) => b.score - a.score).map((excerpt, rank) => ({ excerpt, rank })),
  );
  return [...new Set([...ranked.sort((a, b) => a.rank - b.rank).map(({ excerpt }) => excerpt), ...all])];
}

/** Each starts with a sentence that makes sense alone, and has those after it that depend on it. */
function excerptsOf(passage: IndexedPassage): (Excerpt & { score: number })[] {
  const runs: Statement[][] = [];
  let isOpen = false;
  for (const statement of statementsOf(passage)) {
    const last = runs.at(-1) ?? [];
    const length = last.reduce((sum, { text }) => sum + text.length, 0);
    const isProse = !statement.isAside && !statement.isRow && !/[:?]$/.test(statement.text);
    const goesOn = !statement.standsAlone || (length < lengths.least && !statement.opensParagraph);
    if (isOpen && isProse && goesOn && length + statement.text.length <= lengths.most) last.push(statement);
    else {
      isOpen = isProse && statement.standsAlone;
      if (isOpen) runs.push([statement]);
    }
  }
  const topic = termsOf(passage.heading.split(" › ").at(-1) ?? "");
  return runs.flatMap((run) => {
    const markdown = run.map((each) => each.markdown).join(" ");
    if (markdown.length < lengths.least) return [];
    const prose = markdown.replaceAll(/`[^`]*`|\*\*[^*]*\*\*/g, "");
    const score =
      2 * Number(reason.test(prose) || condition.test(prose)) +
      0.5 * Number(markdown.includes("**")) +
      shareIn(topic, termsOf(markdown)) +
      Math.min(1, markdown.length / 200) -
      Number(isHedged(markdown));
    return {
      passage,
      givesReason: reason.test(prose),
      text: withoutBold(markdown),
      quotes: run.map(({ quote }) => quote),
      score,
    };
  });
}
