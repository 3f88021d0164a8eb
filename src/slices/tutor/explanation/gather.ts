/** Finds the sections that a strong model teaches from: unless the search is sure, it searches again in other words. */
import { wordsOf } from "#engines/text-analysis/wording.ts";
import type { Passage } from "#slices/search/api.ts";
import type { Chunks } from "../pipeline/chunks.ts";
import type { Ability, SwitchName } from "../pipeline/stage-names.ts";
import { together, traced } from "../pipeline/trace.ts";
import { excerptsOf } from "../quotation/excerpts.ts";
import { gate } from "../quotation/gate.ts";
import type { Answering } from "./answering.ts";
import { meaningsOf, reranked } from "./assess.ts";
import { hypotheticalAnswer, merged, stepBackQuestion, subQuestions } from "./expand.ts";
import type { Explaining } from "./explain.ts";
import { type Reading, readingFor } from "./reading.ts";
import { orElse } from "./request.ts";
import { questionText, requireReadable, workText } from "./sources.ts";
import { memoryOf, standaloneQuestion } from "./understand.ts";

export interface Gathered extends Reading {
  /** The question as it can be understood without the conversation. */
  readonly question: string;
  /** The course's headings for each meaning, if the question is ambiguous. */
  readonly meanings: readonly string[];
}

const candidatesMax = 10;
const headingsMax = 5;
/** The start of a passage is enough to rank it. */
const rankedCharactersMax = 700;

/** Runs the search stages that are in use. Those that don't need each other start together. If `isSure`, it only clarifies. */
export async function* gather(
  answering: Answering,
  { quotation: { evidence, quoted }, clearance }: Explaining,
  isSure: boolean,
): Chunks<Gathered> {
  if (evidence === null) return { question: "", excerpts: quoted, meanings: [] };
  const { model, tools, options, uses } = answering;
  async function* stage(
    name: SwitchName & Ability,
    work: () => Promise<string[]>,
    isWanted = true,
  ): Chunks<string[]> {
    function describe(texts: string[]): string {
      // HyDE's text is unchecked, so it's never shown.
      if (name === "hyde") return `${wordsOf(texts.join()).length} words added to the search`;
      return clearance.hasPassed() ? texts.join(" · ") : "";
    }
    const runs = isWanted && uses(name) && (!isSure || name === "clarify");
    return runs ? yield* orElse([], traced(tools, name, work, describe)) : [];
  }
  const conversation = memoryOf(options);
  const isAboutText = workText(options) !== "";
  const rewrite = async () => [await standaloneQuestion(model, questionText(evidence.asked), conversation)];
  const [rewritten] = yield* stage(
    "follow_up",
    rewrite,
    conversation !== "" && !evidence.isSameTopic && !isAboutText,
  );
  const question = rewritten ?? questionText(evidence.question);
  const retrieved =
    rewritten === undefined ? evidence.retrieved : await tools.retrieve(question, candidatesMax);
  if (quoted.length === 0 && gate(retrieved, question) === "off_topic")
    return { question, excerpts: [], meanings: [] };

  await requireReadable(retrieved.passages, tools);
  const headings = [...new Set(retrieved.passages.map(({ heading, title }) => heading || title))].slice(
    0,
    headingsMax,
  );
  const clarify = async () =>
    (await meaningsOf(model, question, headings)).flatMap((at) => headings[at] ?? []);
  const [meanings, drafts, general, parts] = yield* together(
    // The parentheses are those of a choice that was just made.
    stage(
      "clarify",
      clarify,
      evidence.follows === undefined && !evidence.asked.endsWith(")") && !isAboutText,
    ),
    stage("hyde", async () => [await hypotheticalAnswer(model, question, options.courseTitle)]),
    stage("step_back", async () => [await stepBackQuestion(model, question, options.courseTitle)]),
    stage("sub_questions", () => subQuestions(model, question)),
  );
  if (meanings.length > 0)
    return { question, excerpts: excerptsOf(retrieved.passages, { question }), meanings };
  async function merge(): Promise<Passage[]> {
    const searches = await Promise.all([
      ...drafts.map((draft) => tools.retrieve(question, candidatesMax, draft)),
      ...[...general, ...parts].map((each) => tools.retrieve(each, candidatesMax)),
      retrieved,
    ]);
    return merged(searches.map(({ passages }) => passages)).slice(0, candidatesMax);
  }
  const best = isSure
    ? retrieved.passages
    : yield* inBestOrder(
        answering,
        question,
        yield* traced(tools, "merge", merge, ({ length }) => `${length} passages`),
      );
  const shown = quoted.map(({ passage }) => passage);
  const ranked = [...(isSure ? [] : best.slice(0, 3)), ...shown, ...best];
  return { question, ...(await readingFor(ranked, question, answering)), meanings };
}

async function* inBestOrder(
  { model, tools, uses }: Answering,
  question: string,
  passages: Passage[],
): Chunks<Passage[]> {
  if (!uses("rerank") || passages.length < 2) return passages;
  await requireReadable(passages, tools);
  const texts = passages.map(({ text }) =>
    questionText(text.slice(0, rankedCharactersMax)).replaceAll("\n", " "),
  );
  const describe = (order: number[]) => order.map((at) => at + 1).join(", ");
  const rerank = () => reranked(model, question, texts);
  const order = yield* orElse([...passages.keys()], traced(tools, "rerank", rerank, describe));
  return order.flatMap((at) => passages[at] ?? []);
}
