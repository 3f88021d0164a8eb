/** What a chat model does for a deck. It gets plain text and one example, because small models imitate schemas and tags. */
import { cleanLine } from "#base/folding.ts";
import type { ChatMessage, ChatModel } from "#engines/language-models/port.ts";
import { loadPrompt } from "#engines/language-models/prompts.ts";
import { defused } from "#engines/language-models/untrusted.ts";
import { withoutBold } from "#engines/text-analysis/defined-terms.ts";
import { numbersIn, sourceTextOf } from "#engines/text-analysis/support.ts";
import { negation, shareIn, termsOf } from "#engines/text-analysis/wording.ts";
import { plainShortText } from "#shared/text/short-text.ts";
import { visibleText } from "#slices/question-bank/api.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import { readMarks } from "../content/marks.ts";
import type { SlideKind } from "../content/slide.ts";
import { listMark } from "./briefs.ts";
import { needsFigure } from "./figures.ts";
import { asBullet } from "./key-points.ts";
import { clipped } from "./writer.ts";

interface Model {
  readonly chat: ChatModel;
  readonly signal: AbortSignal;
}

async function ask(
  { chat, signal }: Model,
  name: string,
  messages: readonly ChatMessage[],
  tokensMax: number,
) {
  const prompt = loadPrompt(new URL(`prompts/${name}.md`, import.meta.url));
  return visibleText(
    await chat.text({
      prompt: prompt.id,
      system: prompt.render(),
      messages,
      tokensMax,
      thinking: "none",
      signal,
    }),
  );
}

const userSays = (...paragraphs: string[]): ChatMessage => ({
  role: "user",
  text: defused(paragraphs.filter((each) => each !== "").join("\n\n")),
});
const numberedLines = (lines: readonly string[]) => lines.map((line, at) => `${at + 1}. ${line}`).join("\n");

/** Shorter points fit on one line anyway. */
const shortEnough = 64;
const shortenedMax = 8;
const shortenRequest = (lines: readonly string[]) =>
  userSays(numberedLines(lines), "Shorten each line for a slide. Keep its key terms, numbers and meaning.");
const shortenExample: readonly ChatMessage[] = [
  shortenRequest([
    "A delta is a fan of sediment that builds up at the place where a river flows into the sea",
    "If the current is strong, the sediment will be carried away and a delta will not be able to form",
  ]),
  {
    role: "assistant",
    text: numberedLines([
      "Delta: a fan of sediment where a river meets the sea",
      "If the current is strong, a delta does not form",
    ]),
  },
];

/** The same points, each in the model's shorter words unless those say less or something else. Throws `ModelFailure`. */
export async function shortenPoints(model: Model, points: readonly string[]): Promise<string[]> {
  const long = points.filter((point) => plainShortText(point).length > shortEnough).slice(0, shortenedMax);
  if (long.length === 0) return [...points];
  const request = shortenRequest(long.map(plainShortText));
  const reply = await ask(model, "shorten", [...shortenExample, request], Math.ceil(long.join().length / 3));
  return points.map((point) => {
    const line = new RegExp(`^${long.indexOf(point) + 1}\\. (.+)$`, "m").exec(reply)?.[1];
    const short = line === undefined ? null : withMarksOf(point, plainShortText(asBullet(cleanLine(line))));
    return short !== null && saysAsMuch(plainShortText(short), plainShortText(point)) ? short : point;
  });
}

/** A model's words with the bold terms and the code of ours. Null if it left out one of the terms. */
function withMarksOf(ours: string, theirs: string): string | null {
  const parts = readMarks(ours);
  let marked = theirs;
  for (const [at, { text, mark }] of parts.entries()) {
    if (mark === null) continue;
    const name = `(?<![\\w\`*])${RegExp.escape(text)}(?![\\w\`*])`;
    // `for` is also an ordinary word, so it only counts next to the same word as in ours.
    const before = RegExp.escape(/\p{L}{3} $/u.exec(parts[at - 1]?.text ?? "")?.[0] ?? "\n");
    const after = RegExp.escape(/^ \p{L}{3}/u.exec(parts[at + 1]?.text ?? "")?.[0] ?? "\n");
    const pattern = new RegExp(
      mark === "bold" || /\P{L}/u.test(text) ? name : `(?<=${before})${name}|${name}(?=${after})`,
      "i",
    );
    if (mark === "bold" && !pattern.test(marked)) return null;
    marked = marked.replace(pattern, (found) => (mark === "code" ? `\`${text}\`` : `**${found}**`));
  }
  return marked.replace(/^[\p{L} -]{2,30}(?=: )/u, "**$&**");
}

/**
 * Limits for a shortened point: the share of the original's terms that it must keep, and the share of its own terms that must
 * come from the original.
 */
const sharesMin = { kept: 0.35, faithful: 0.7 };

function saysAsMuch(short: string, long: string): boolean {
  const [theirs, ours] = [termsOf(short), termsOf(long)];
  const literals = (text: string) =>
    [...numbersIn(text), ...(text.match(/https?:\S+|www\.\S+|[<>]\S*/gi) ?? [])].sort().join();
  return (
    short.length < long.length &&
    shareIn(ours, theirs) >= sharesMin.kept &&
    shareIn(theirs, ours) >= sharesMin.faithful &&
    literals(short) === literals(long) &&
    negation.test(short) === negation.test(long)
  );
}

/** Titles for a lecture without materials. Throws `ModelFailure`. */
export async function planTitles(model: Model, topic: string, count: number): Promise<string[]> {
  const reply = await ask(
    model,
    "outline",
    [userSays(topic, `List the titles of ${count} slides.`)],
    20 * count,
  );
  const titles = reply.split("\n").filter((line) => listMark.test(line) && !/^\s/.test(line));
  return [...new Set(titles.map((line) => cleanLine(withoutBold(line.replace(listMark, "")))))].slice(
    0,
    count,
  );
}

const sourceLengthMax = 2_400;

/** How to ask for each kind, in the form of a brief. Quotations, numbers for charts and questions only come from materials. */
export const formats: Partial<Record<SlideKind, string>> = {
  bullets: 'Write 3 or 4 points of up to 12 words. Start each line with "- ".',
  columns:
    'Compare two things. Write the name of each on its own line, and 3 short points under it that start with "  - ".',
  code: 'Write 2 short points that start with "- ", and then an example of up to 8 lines in a code block.',
  table: "Write one Markdown table of up to 5 rows.",
};

interface Wanted {
  readonly title: string;
  readonly kind: SlideKind;
  /** The topic of the lecture and the instructor's wishes, one on each line. */
  readonly wishes: string;
  readonly passages: readonly IndexedPassage[];
}

/** A brief for a slide that has none, or that the instructor wants different. Throws `ModelFailure`. */
export async function writeBrief(model: Model, { title, kind, wishes, passages }: Wanted): Promise<string> {
  const sources = passages.map((passage) =>
    clipped(sourceTextOf(passage), sourceLengthMax / passages.length),
  );
  const task = `The slide's title: ${title}\n${wishes}`;
  const reply = await ask(model, "write", [userSays(...sources, task, formats[kind] ?? "")], 300);
  if (kind === "columns") return withoutBold(reply);
  // Models add a sentence before and after.
  const [prose = ""] = reply.split("```");
  const lines = prose
    .split("\n")
    .filter((line) =>
      kind === "table" ? line.includes("|") : listMark.test(line) && !needsFigure(line, passages),
    );
  const code = kind === "code" ? (/```.*?```/s.exec(reply)?.[0] ?? "") : "";
  return kind === "code" && code === "" ? "" : [...new Set(lines), code].join("\n");
}
