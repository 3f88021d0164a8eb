/** Finds the sections that a strong model teaches from: it searches again in other words, and reads around the results. */
import { wordsOf } from "#engines/prose/wording.ts";
import type { Passage } from "#slices/search/api.ts";
import type { Chunks } from "../pipeline/chunks.ts";
import type { Ability, SwitchName } from "../pipeline/stage-names.ts";
import type { Tools } from "../pipeline/tools.ts";
import { together, traced } from "../pipeline/trace.ts";
import { distinct } from "../quotation/choose.ts";
import { type Excerpt, excerptOf, excerptsOf } from "../quotation/excerpts.ts";
import { gate } from "../quotation/gate.ts";
import type { Quotation } from "../quotation/quote.ts";
import type { Answering } from "./answering.ts";
import { meaningsOf, reranked } from "./assess.ts";
import { hypotheticalAnswer, merged, stepBackQuestion, subQuestions } from "./expand.ts";
import { orElse } from "./request.ts";
import { questionText, requireReadable, workText } from "./sources.ts";
import { memoryOf, standaloneQuestion } from "./understand.ts";

export interface Gathered {
  /** The question as it can be understood without the conversation. */
  readonly question: string;
  /** Empty if the question isn't about the course. */
  readonly excerpts: readonly Excerpt[];
  /** The course's headings for each meaning, if the question is ambiguous. */
  readonly meanings: readonly string[];
}

const candidatesMax = 10;
const headingsMax = 5;
/** The start of a passage is enough to rank it. */
const rankedCharactersMax = 700;
/** With the conversation and the reply, this fits the 4,096 tokens that local servers allow. */
const charactersMax = { all: 8_500, section: 3_500 };

/** Runs the search stages that are in use. Those that don't need each other start together. */
export async function* gather(answering: Answering, { evidence, quoted }: Quotation): Chunks<Gathered> {
  if (evidence === null) return { question: "", excerpts: quoted, meanings: [] };
  const { model, tools, options, uses } = answering;
  async function* stage(
    name: SwitchName & Ability,
    work: () => Promise<string[]>,
    isWanted = true,
  ): Chunks<string[]> {
    // HyDE's text is unchecked, so it's never shown.
    const describe = (texts: string[]) =>
      name === "hyde" ? `${wordsOf(texts.join()).length} words added to the search` : texts.join(" · ");
    return isWanted && uses(name) ? yield* orElse([], traced(tools, name, work, describe)) : [];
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
  const found = yield* traced(tools, "merge", merge, ({ length }) => `${length} passages`);
  const best = yield* inBestOrder(answering, question, found);
  const passages = await withSections(
    [...best.slice(0, 3), ...quoted.map(({ passage }) => passage), ...best],
    tools,
  );
  return { question, excerpts: passages.flatMap((each) => excerptOf(each, { question }) ?? []), meanings };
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

/** As much as fits: the best passages, the sections around the first two, and then the rest. A section stays in order. */
async function withSections(best: readonly Passage[], tools: Tools): Promise<Passage[]> {
  const unique = (passages: readonly Passage[]) => distinct(passages, ({ id }) => id);
  const sections = (await Promise.all(best.slice(0, 2).map((each) => sectionAround(each, tools)))).flat();
  const taken: Passage[] = [];
  for (const passage of unique([...unique(best).slice(0, 5), ...sections, ...best]))
    if (sizeOf([...taken, passage]) <= charactersMax.all) taken.push(passage);
  return unique([...sections, ...best]).filter((passage) => taken.some(({ id }) => id === passage.id));
}

/** The passages under the same heading. Each slide has a heading of its own, so the next passage always counts. */
async function sectionAround(passage: Passage, tools: Tools): Promise<Passage[]> {
  const section = [passage];
  for (const side of ["after", "before"] as const)
    for (let edge = passage; ; ) {
      const next = (await tools.neighborsOf(edge))[side];
      if (
        !next ||
        section.some(({ id }) => id === next.id) ||
        sizeOf([...section, next]) > charactersMax.section
      )
        break;
      if (next.heading !== passage.heading && (side === "before" || edge !== passage)) break;
      section.splice(side === "after" ? section.length : 0, 0, next);
      edge = next;
    }
  return section;
}

const sizeOf = (passages: readonly Passage[]) =>
  passages.reduce((sum, { heading, markdown }) => sum + heading.length + markdown.length, 0);
