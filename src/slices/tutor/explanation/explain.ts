/** Adds a model's explanation to a quotation. A small model makes one call. See the README in this folder. */
import { withoutInjections } from "#engines/chat/untrusted.ts";
import type { Passage } from "#slices/search/api.ts";
import type { Pieces, Verdict } from "../pipeline/pieces.ts";
import type { AnswerOptions, Message, Tools } from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import type { Evidence } from "../quotation/evidence.ts";
import { type Excerpt, excerptsOf } from "../quotation/excerpts.ts";
import { errorLine, needsReasoning } from "../quotation/question.ts";
import type { Quotation } from "../quotation/quote.ts";
import type { Answering } from "./answering.ts";
import { meaningsOf, type Sufficiency, sufficiencyOf } from "./assess.ts";
import { betterPassages } from "./gather.ts";
import { orElse, UnusableReply } from "./request.ts";
import { type Budget, questionText, requireReadable, sourcesFrom, workText } from "./sources.ts";
import { basisOf, type Foreign, type Setting, type Writing, write } from "./write.ts";

export interface Explaining extends Pick<Setting, "isForbidden"> {
  readonly message: Message;
  readonly quotation: Quotation;
  readonly foreign: Foreign | undefined;
}

/** About 350 tokens, which a processor reads in ten seconds. The large one fits the 4,096 that local servers allow. */
export const budgets = {
  small: { each: 750, all: 1_400 },
  large: { each: 1_500, all: 6_500 },
} satisfies Record<string, Budget>;
/** A passage further behind the best one would only distract a model. */
const scoreShareMin = 0.6;
const headingsMax = 5;
const webMax = { results: 4, questionCharacters: 300 };
const findings = { yes: "enough to answer", partly: "enough for a part", no: "not enough" };

/** Explains a quotation that has passed the gate. */
export async function* explain(answering: Answering, explaining: Explaining): Pieces<Verdict> {
  const { model, tools, options, can, uses } = answering;
  const { message, quotation } = explaining;
  const { evidence, verdict } = quotation;
  if (evidence !== null && uses("clarify") && (yield* askBack(answering, evidence))) return verdict;

  // A model that can tell useful sources from useless ones can be given more of them.
  const isBrief = !can("judge_evidence");
  // A small model gets these wrong in the course's own words, which no check of ours can see.
  if (isBrief && evidence !== null && needsReasoning(evidence.isSameTopic ? evidence.question : message.text))
    return verdict;
  const better = evidence && (yield* betterPassages(answering, evidence));
  const budget = isBrief ? budgets.small : budgets.large;
  // With the text around an example, a model explains one that the student can't see.
  const each = message.wish === "example" ? 0 : budget.each;
  const writing = {
    ...taskFor(message, evidence, options),
    sources: sourcesFrom(excerptsFor(quotation, better), { ...budget, each }),
    background: [options.courseTitle, ...(evidence?.retrieved.passages ?? []).map(wholeText)].join("\n"),
    foreign: can("other_languages") ? explaining.foreign : undefined,
    isBrief,
  };
  let sufficiency: Sufficiency = "yes";
  if (uses("judge_evidence") && evidence !== null && !evidence.isSameTopic) {
    const judge = () => sufficiencyOf(model, basisOf(writing));
    sufficiency = yield* orElse(
      "yes" as const,
      traced(tools, "judge_evidence", judge, (each) => findings[each]),
    );
  }
  if (sufficiency === "no") {
    if (maySearchWeb(tools, options)) return yield* explainFromWeb(answering, explaining);
    yield { explanation: "The materials don't seem to answer this. The quotation is the closest I found." };
    return { ...verdict, outcome: "not_in_materials", offersInstructor: true };
  }
  const hasFlags = yield* write(answering, writing, settingOf(explaining));
  const offersInstructor = verdict.offersInstructor || hasFlags || sufficiency === "partly";
  return { ...verdict, outcome: "written", offersInstructor };
}

/** Only the question goes out, and never one about the student's own file. */
export function maySearchWeb({ webSearch }: Tools, { switches, attachmentText }: AnswerOptions): boolean {
  return Boolean(webSearch && switches?.web_search && !attachmentText);
}

/** Answers what the course doesn't, and says so. */
export async function* explainFromWeb(answering: Answering, explaining: Explaining): Pieces<Verdict> {
  const { model, tools, can } = answering;
  const question = questionText(explaining.message.text);
  const search = async () =>
    (await tools.webSearch?.(question.slice(0, webMax.questionCharacters), model.signal)) ?? [];
  const results = yield* traced(tools, "web_search", search, ({ length }) => `${length} found`);
  if (results.length === 0) throw new UnusableReply("The web search found nothing.");
  const sources = results
    .slice(0, webMax.results)
    .map((origin) => ({ origin, text: withoutInjections(origin.text.slice(0, budgets.small.each)) }));
  const foreign = can("other_languages") ? explaining.foreign : undefined;
  yield { explanation: "**This is from the web, not from your course:**\n\n" };
  const writing = { prompt: "explain", sources, question, foreign, isBrief: !can("judge_evidence") };
  yield* write(answering, writing, settingOf(explaining));
  return { ...explaining.quotation.verdict, outcome: "outside", offersInstructor: true };
}

/** The prompt and the question that the model gets. "An example, please" only makes sense with its topic. */
function taskFor(
  { text, wish }: Message,
  evidence: Evidence | null,
  options: AnswerOptions,
): Pick<Writing, "prompt" | "question" | "earlier" | "work"> {
  const work = workText(options);
  if (evidence === null) return { prompt: "explain-summary", question: "" };
  if (errorLine(text) !== undefined) return { prompt: "explain-error", question: questionText(text), work };
  const prompt = wish === "simpler" || wish === "example" || wish === "more" ? `explain-${wish}` : "explain";
  const earlier = options.switches?.follow_up === false ? undefined : evidence.follows;
  // With the earlier question, a model would answer that again.
  if (wish === "example") return { prompt, question: "", work };
  if (evidence.isSameTopic && work === "") return { prompt, question: questionText(evidence.question) };
  return { prompt, question: questionText(text), earlier: earlier && questionText(earlier), work };
}

/** What was quoted, and then what else was found. */
function excerptsFor({ quoted, evidence }: Quotation, better: readonly Passage[] | null): readonly Excerpt[] {
  if (evidence === null || evidence.wish === "example" || evidence.wish === "more") return quoted;
  const wanted = { question: evidence.question, idf: evidence.retrieved.idf };
  const found = (
    better?.flatMap((passage) => excerptsOf([passage], wanted)) ??
    excerptsOf(evidence.retrieved.passages, wanted)
  ).filter(({ isFiller }) => !isFiller);
  // The quotation has moved on to an example, but it's the first one that wasn't understood.
  if (evidence.wish === "simpler" && evidence.isSameTopic && found.length > 0) return found.slice(0, 1);
  const best = found[0]?.score ?? 0;
  return [...quoted, ...found.filter(({ score }) => better !== null || score >= scoreShareMin * best)];
}

function settingOf({ quotation: { citations, quoted }, isForbidden }: Explaining): Setting {
  const quotedText = quoted.flatMap(({ parts }) => parts.map(({ text }) => text)).join(" ");
  return { citations, quotedText, isForbidden };
}

const wholeText = ({ title, heading, text }: Passage) => `${title} ${heading} ${text}`;

/** Offers a choice of meanings instead of an explanation, but not in a follow-up. Returns whether it did. */
async function* askBack({ model, tools, options }: Answering, evidence: Evidence): Pieces<boolean> {
  const { question, retrieved, follows } = evidence;
  // The parentheses are those of a choice that was just made.
  if (follows !== undefined || question.endsWith(")") || workText(options) !== "") return false;
  const names = retrieved.passages.map(({ heading, title }) => heading || title);
  const headings = [...new Set(names)].slice(0, headingsMax);
  const describe = ({ length }: number[]) => (length === 0 ? "clear" : `${length} meanings`);
  const ask = () => meaningsOf(model, questionText(question), headings);
  const meanings = yield* orElse([], traced(tools, "clarify", ask, describe));
  if (meanings.length === 0) return false;
  await requireReadable(retrieved.passages, tools);
  yield { text: "\n\nThat could mean several things in this course. Which one do you mean?" };
  for (const label of meanings.flatMap((at) => headings[at] ?? []))
    yield { choice: { label, question: `${question} (${label})` } };
  return true;
}
