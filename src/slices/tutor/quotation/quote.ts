/**
 * Quotes a few sentences of the course, and names the next places to look. Code can't tell whether they answer the
 * question, so they are introduced as what the course says, never as the answer.
 */
import { plainText } from "#base/plain-text.ts";
import { asMarkdown } from "#engines/inspector/passages/blocks.ts";
import { blockQuote, type Part, partsOf } from "#engines/prose/parts.ts";
import { searchTerms } from "#slices/search/api.ts";
import { type CitationDraft, checkedCitations, hasQuote } from "../pipeline/citations.ts";
import type { Choice, Citation, Outcome, Pieces, Verdict } from "../pipeline/pieces.ts";
import {
  type AnswerOptions,
  canExplain,
  courseAnswerKind,
  endorsedAnswerKind,
  type Tools,
} from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import { defines } from "./definitions.ts";
import type { Evidence } from "./evidence.ts";
import { type Excerpt, excerptsOf, lettersOnly } from "./excerpts.ts";
import { closeness, missingName } from "./gate.ts";
import { nothingFound, stillReading } from "./nothing-found.ts";
import { askedNames, asksHow, spelledOut, subjectTerms } from "./question.ts";

/** What the student has been shown. A chat model can build on it. */
export interface Quotation {
  readonly verdict: Verdict;
  readonly citations: readonly Citation[];
  /** Empty if nothing was quoted. */
  readonly quoted: readonly Excerpt[];
  /** What was found for the question. Null if there was none, as for a summary. */
  readonly evidence: Evidence | null;
}

const furtherMax = 2;
/** The share of the best score that a second quotation, a follow-up, a next place and a choice need. */
const shareOfBest = { second: 0.93, more: 0.6, further: 0.45, choice: 0.8 };
/** With less of the question's words, only about half of the quotations are right (tuning half of `npm run eval`). */
const wordShareMin = 1 / 3;
const choicesCount = 3;
const twoCharactersMax = 1_000;
const exampleCharactersMax = 600;

/** Quotes the course. `more` is the evidence for further questions in the same message. */
export async function* quote(
  evidence: Evidence,
  tools: Tools,
  options: AnswerOptions,
  more: readonly Evidence[] = [],
): Pieces<Quotation> {
  const relevant = [evidence, ...more].filter(({ gate }) => gate !== "off_topic");
  const isExplained = canExplain(tools, options);
  async function* nothing(): Pieces<Quotation> {
    return { verdict: yield* nothingFound(evidence, tools, options), citations: [], quoted: [], evidence };
  }
  if (relevant.length === 0) return yield* nothing();
  let ranked = yield* traced(tools, "quote", () => relevant.map((each) => rank(each, options, isExplained)));
  // A passage that was withdrawn since it was found makes room for the next.
  for (;;) {
    const { quoted, further } = choose(ranked, evidence);
    if (quoted.length === 0 || (more.length === 0 && isUnrelated(quoted, evidence))) return yield* nothing();
    const drafts = [...quoted, ...further].map(
      (excerpt, at): CitationDraft => ({
        number: at + 1,
        role: at < quoted.length ? "source" : "further",
        passage: excerpt.passage,
        quote: highlightOf(excerpt),
      }),
    );
    const citations = yield* traced(
      tools,
      "check_citations",
      () => checkedCitations(drafts, tools),
      ({ length }) => `${length} of ${drafts.length} confirmed`,
    );
    const failed = drafts.filter((draft) => !citations.some(({ number }) => number === draft.number));
    if (failed.length > 0) {
      ranked = ranked.map((list) =>
        list.filter((each) => !failed.some(({ passage }) => passage === each.passage)),
      );
      continue;
    }
    const { asked, question, retrieved } = evidence;
    const isSure =
      relevant.every(({ gate }) => gate === "answer") && !quoted.some(({ isFiller }) => isFiller);
    const outcome = isSure ? "quoted" : "closest";
    const isGuess =
      question === spelledOut(asked) && more.length === 0 && wordShare(quoted, evidence) < wordShareMin;
    const isComplete = relevant.length > more.length;
    const choices = isSure ? meaningsOf(evidence, [...quoted, ...further]) : [];
    const paragraphs = quoted.flatMap((excerpt, at) => [
      introduction(excerpt, at + 1, { outcome, isGuess }, evidence),
      blockQuote(excerpt.parts),
    ]);
    if (!isExplained) paragraphs.unshift(...limitation(evidence, options));
    if (!isComplete) paragraphs.push("I found nothing on the rest of your question.");
    if (!isSure && retrieved.isIndexing) paragraphs.push(stillReading);
    if (choices.length > 0) paragraphs.push("This comes up in several places. Which one do you mean?");
    yield { text: paragraphs.join("\n\n") };
    for (const citation of citations) yield { citation };
    for (const choice of choices) yield { choice };
    const verdict: Verdict = {
      outcome,
      offersInstructor: !isSure || isGuess || !isComplete || (evidence.wish === "simpler" && !isExplained),
      ...(retrieved.relevance !== null && { relevance: retrieved.relevance }),
      // Insights show this, and an attachment is the student's own.
      ...(question !== spelledOut(asked) && !options.attachmentText && { searchedFor: question }),
    };
    return { verdict, citations, quoted, evidence };
  }
}

/** What the student asked for that only a chat model could do. */
function limitation({ asked, question, wish }: Evidence, { attachmentText }: AnswerOptions): string[] {
  if (attachmentText && question !== spelledOut(asked))
    return ["I can't check your file without a chat model, but I looked for its topic in the course."];
  if (wish === "check")
    return ["I can't run or check your work without a chat model, but I looked for its topic in the course."];
  return wish === "simpler" ? ["I can't put it in other words without a chat model. I can only quote."] : [];
}

/** How much of the question, by the rarity of its words, is in the excerpts or their headings. */
function wordShare(excerpts: readonly Excerpt[], { question, retrieved: { idf } }: Evidence): number {
  const found = excerpts.flatMap(({ passage, parts }) => [
    ...searchTerms(`${passage.title} ${passage.heading}`),
    ...parts.flatMap(({ terms }) => terms),
  ]);
  const weigh = (terms: readonly string[]) => terms.reduce((sum, term) => sum + (idf.get(term) ?? 1), 0);
  const asked = subjectTerms(question);
  return weigh(asked.filter((term) => found.includes(term))) / (weigh(asked) || 1);
}

/** A text names its topic once, and goes on without the name. */
function continuesTopic(excerpt: Excerpt, evidence: Evidence): boolean {
  const all = partsOf(excerpt.passage.markdown);
  const start = all.findIndex(({ text }) => text === excerpt.parts[0]?.text);
  return wordShare([excerpt, { ...excerpt, parts: all.slice(0, start + 1) }], evidence) > 0;
}

/** Someone who asks what a term means isn't helped by a distant passage without it. */
function isUnrelated(excerpts: readonly Excerpt[], evidence: Evidence): boolean {
  const { question, retrieved } = evidence;
  const isDistant = closeness(retrieved) < (retrieved.gate?.answer ?? 0);
  return isDistant && askedNames(question).length > 0 && wordShare(excerpts, evidence) === 0;
}

function rank(evidence: Evidence, options: AnswerOptions, isExplained: boolean): Excerpt[] {
  const { asked, question, retrieved, wish, follows, isSameTopic } = evidence;
  const { materialId, selectedText, history = [] } = options;
  // If the course's words were too hard, its example is the best that a quotation can do.
  const wantsExample = wish === "example" || (wish === "simpler" && isSameTopic);
  const excerptsAfter = (seen: string, asksExample = false) =>
    excerptsOf(retrieved.passages, {
      question: asksExample ? `${question} example` : question,
      idf: retrieved.idf,
      materialId,
      seen: lettersOnly(plainText(seen.replaceAll(/^> ?/gm, ""))),
    });
  const all = excerptsAfter(selectedText ?? "");
  const shown = follows === undefined ? (selectedText ?? "") : history.map(({ answer }) => answer).join("\n");
  const unseen = follows === undefined && !wantsExample ? all : excerptsAfter(shown, wantsExample);
  if (!isSameTopic && !wantsExample) {
    // A follow-up only gets the same quotation again if that has its words.
    const own = subjectTerms(spelledOut(asked));
    const isAnswered = own.every((term) => all[0]?.parts.some(({ terms }) => terms.includes(term)));
    return isAnswered || askedNames(question).length > 0 || unseen.length === 0 ? all : unseen;
  }
  // Saying that there is no more is better than drifting off the topic.
  const best = retrieved.passages[0]?.score ?? 0;
  const isHome = ({ passage }: Excerpt) => passage.sourceId === all[0]?.passage.sourceId;
  const onTopic = unseen
    .filter((each) => !each.isFiller && continuesTopic(each, evidence))
    .filter((each) => isHome(each) || each.passage.score >= shareOfBest.more * best)
    // The material that introduces a term has its simplest examples.
    .sort((one, other) => Number(isHome(other)) - Number(isHome(one)));
  const withCode = onTopic.filter(({ parts }) => parts.some(({ kind }) => kind === "code"));
  const inWords = onTopic.filter(({ parts }) => parts.some(({ text }) => /\d|\bex(?:ample)?\b/i.test(text)));
  const bareCode = all
    .filter((each) => isHome(each) && !each.isFiller)
    .flatMap((each) => codeIn(each, shown));
  const found = [
    ...(wantsExample ? [withCode.filter(isHome), bareCode, withCode, inWords] : []),
    onTopic,
  ].find(({ length }) => length > 0);
  // A model can still say more about what was quoted before.
  return found ?? (isExplained || !isSameTopic ? all : []);
}

/** The first code block of an excerpt's passage that isn't in `shown`, if it has one. */
function codeIn(excerpt: Excerpt, shown: string): Excerpt[] {
  const isNew = ({ text }: Part) => !lettersOnly(shown).includes(lettersOnly(text));
  const code = partsOf(excerpt.passage.markdown).find(
    (part) => part.kind === "code" && part.text.length <= exampleCharactersMax && isNew(part),
  );
  return code === undefined ? [] : [{ ...excerpt, parts: [code] }];
}

/** The best excerpt for each question, one for each side of a comparison, and the next places. */
function choose(ranked: readonly (readonly Excerpt[])[], { asked, question, gate, isSameTopic }: Evidence) {
  const quoted: Excerpt[] = [];
  const add = (excerpt: Excerpt | undefined) => {
    const shown = quoted.flatMap(({ parts }) => parts);
    const parts = excerpt?.parts.filter((part) => !shown.includes(part)) ?? [];
    if (excerpt !== undefined && parts.length > 0) quoted.push({ ...excerpt, parts });
  };
  for (const [best] of ranked) add(best);
  const good = ranked.flatMap((list) =>
    list.filter(({ score, isFiller }) => !isFiller && score >= shareOfBest.further * (list[0]?.score ?? 0)),
  );
  const names = askedNames(question);
  for (const name of names.length > 1 ? names : []) {
    const mentions = ({ parts }: Excerpt) =>
      searchTerms(name).every((term) => parts.some(({ terms }) => terms.includes(term)));
    const surety = ({ parts, passage }: Excerpt) =>
      Math.max(...parts.map((part) => defines(part, name, passage.heading)));
    const [definition] = ranked
      .flat()
      .filter((each) => surety(each) > 0.5)
      .sort((a, b) => surety(b) - surety(a));
    if (!quoted.some(mentions)) add(definition ?? good.find(mentions));
  }
  if (asksHow(asked) && !isSameTopic && quoted.length === 1) add(exampleFor(quoted, good));
  // In a near tie, the second is almost as often the right one. Two definitions would only repeat each other.
  const [best, second] = good;
  if (best && second && quoted.length === 1 && names.length === 0 && !isSameTopic && gate === "answer") {
    const isShort = blockQuote([...best.parts, ...second.parts]).length <= twoCharactersMax;
    if (isShort && second.score >= shareOfBest.second * best.score) add(second);
  }
  const further: Excerpt[] = [];
  const placeOf = ({ passage }: Excerpt) => `${passage.sourceId} ${passage.heading || passage.place}`;
  for (const excerpt of good)
    if (![...quoted, ...further].some((other) => placeOf(other) === placeOf(excerpt))) further.push(excerpt);
  return { quoted, further: further.slice(0, furtherMax) };
}

/** Examples often have a heading of their own. One fits if it's in the same material and uses what the quotation names. */
function exampleFor([best]: readonly Excerpt[], others: readonly Excerpt[]): Excerpt | undefined {
  if (best === undefined || best.parts.some(({ kind }) => kind === "code" || kind === "row"))
    return undefined;
  const named = best.parts.flatMap(
    ({ markdown }) => markdown.match(/(?<=[`*])\w{2,30}(?=(?:\(\))?[`*])/g) ?? [],
  );
  const fits = ({ kind, text }: Part) =>
    kind === "code" &&
    text.length <= exampleCharactersMax &&
    text.split(/\W/).some((word) => named.includes(word));
  return others
    .filter(({ passage }) => passage.sourceId === best.passage.sourceId)
    .map((excerpt) => ({ ...excerpt, parts: partsOf(excerpt.passage.markdown).filter(fits).slice(0, 1) }))
    .find(({ parts }) => parts.length > 0);
}

function introduction(
  { passage, parts }: Excerpt,
  number: number,
  { outcome, isGuess }: { readonly outcome: Outcome; readonly isGuess: boolean },
  evidence: Evidence,
): string {
  if (passage.origin !== undefined) {
    const site = asMarkdown(new URL(passage.origin.url).hostname);
    return number === 1 && outcome === "closest"
      ? `I'm not sure the course covers this. The closest I found is from outside the course, on ${site} [${number}]:`
      : `This is from outside the course, on ${site} [${number}]:`;
  }
  if (number > 1)
    return parts[0]?.kind === "code" ? `An example [${number}]:` : `The course also says [${number}]:`;
  if (outcome === "closest") {
    const name = missingName(evidence.question, evidence.retrieved);
    const doubt = name
      ? `I didn't find "${asMarkdown(name)}" in the materials`
      : "I'm not sure the course covers this";
    return `${doubt}. This is the closest I found [${number}]:`;
  }
  if (passage.kind === courseAnswerKind) return `Your instructor answered a similar question [${number}]:`;
  if (passage.kind === endorsedAnswerKind)
    return `Your instructor endorsed this answer in the forum [${number}]:`;
  if ((evidence.isSameTopic || evidence.wish === "example") && parts.some(({ kind }) => kind === "code"))
    return `Here's an example from the course [${number}]:`;
  return isGuess
    ? `This may be what you're looking for [${number}]:`
    : `This is what the course says [${number}]:`;
}

/** The start of an excerpt as it's stored. Lists and tables are stored in another form than they are shown. */
export function highlightOf({ passage, parts }: Pick<Excerpt, "passage" | "parts">): string {
  const starts = parts
    .map((_, at) => parts.slice(0, parts.length - at))
    .filter((start) => start.length === 1 || start.at(-1)?.kind !== "code");
  const texts = starts.map((start) => start.map(({ text }) => text).join(" "));
  const cells = parts.flatMap(({ text }) => text.split("|")).sort((a, b) => b.length - a.length);
  return [...texts, ...cells].find((text) => hasQuote(passage, text))?.trim() ?? "";
}

/** What a single word could mean, if several places fit it about equally well. */
function meaningsOf({ asked, question, isSameTopic }: Evidence, excerpts: readonly Excerpt[]): Choice[] {
  if (isSameTopic || asked.trim().includes(" ") || subjectTerms(asked).length !== 1) return [];
  const best = excerpts[0]?.passage.score ?? 0;
  const labels = excerpts
    .filter(({ passage }) => passage.score >= shareOfBest.choice * best)
    .map(({ passage }) => passage.heading.split(" › ").at(-1) || passage.title);
  if (new Set(labels).size < choicesCount) return [];
  return labels.map((label) => ({ label, question: `${question.replace("?", "")}: ${label}` }));
}
