/**
 * A strong model teaches from whole sections and the conversation. Its reply is checked before anyone sees it, and is
 * then shown whole, with the passages that it names in place of the first quotation.
 */
import { markdownBlocks } from "#base/markdown-blocks.ts";
import { markdownOf } from "#engines/prose/parts.ts";
import type { Chunks, Verdict } from "../pipeline/chunks.ts";
import { traced } from "../pipeline/trace.ts";
import { answerWords } from "../quotation/choose.ts";
import { cite } from "../quotation/cite.ts";
import { type Excerpt, excerptOf, shortened } from "../quotation/excerpts.ts";
import { citationChunks, passagesText } from "../quotation/quote.ts";
import type { Answering } from "./answering.ts";
import { type Sufficiency, sufficiencyOf, unsupportedClaims } from "./assess.ts";
import { type Explaining, explainFromWeb, maySearchWeb } from "./explain.ts";
import type { Gathered } from "./gather.ts";
import { checkedReply } from "./output/checked-reply.ts";
import { passageLabels } from "./output/markup.ts";
import { type Model, orElse, promptNamed, requestFor, UnusableReply } from "./request.ts";
import {
  attachmentNote,
  labeledSources,
  questionText,
  requireReadable,
  withdrawn,
  workText,
} from "./sources.ts";
import { memoryOf } from "./understand.ts";

/** What the model reads. The checks get the same, so that the server reads it only once. */
export interface Lesson {
  readonly sources: string;
  readonly question: string;
  readonly conversation?: string;
  readonly work?: string;
  /** Why the first try was refused. */
  readonly refusal?: string;
}

const findings = { yes: "enough to answer", partly: "enough for a part", no: "not enough" };
const notCovered = "The materials don't seem to answer this.";

/** The model's reply, with its labels. If `goesBeyond`, it may add what the course leaves out. */
export function writtenLesson(model: Model, lesson: Lesson, goesBeyond = false): Promise<string> {
  const values = { gaps: promptNamed(goesBeyond ? "gaps-explained" : "gaps-named").render() };
  const request = requestFor(model, { prompt: "teach", values, sections: lesson, tokensMax: 800 });
  const { sources, question, conversation, work } = lesson;
  return checkedReply(model, request, { sources, context: [conversation, work, question].join("\n") });
}

/** The positions of the passages that a text names, from 0, in the order in which it first does. */
export function namedIn(text: string): number[] {
  const numbers = text.match(passageLabels)?.join().match(/\d+/g) ?? [];
  return [...new Set(numbers.map((number) => Number(number) - 1))];
}

/** Asks back, says that the course has no answer, or teaches. */
export async function* teach(
  answering: Answering,
  explaining: Explaining,
  gathered: Gathered,
): Chunks<Verdict> {
  const { model, tools, options, uses } = answering;
  const { evidence, verdict } = explaining.quotation;
  const { question, excerpts, meanings } = gathered;
  if (excerpts.length === 0) return verdict;
  const passages = excerpts.map(({ passage }) => passage);
  await requireReadable(passages, tools);
  if (meanings.length > 0) {
    yield { text: "\n\nThat could mean several things in this course. Which one do you mean?" };
    for (const label of meanings) yield { choice: { label, question: `${question} (${label})` } };
    return verdict;
  }
  const lesson = {
    sources: labeledSources(
      excerpts.map(({ passage, parts }) => `${passage.heading || passage.title}\n${markdownOf(parts)}`),
    ),
    conversation: memoryOf(options),
    work: workText(options),
    question: questionText(explaining.foreign?.question ?? explaining.message.text),
  };
  let sufficiency: Sufficiency = "yes";
  if (
    uses("judge_evidence") &&
    evidence !== null &&
    (!evidence.isSameTopic || verdict.outcome !== "quoted")
  ) {
    const assess = traced(
      tools,
      "judge_evidence",
      () => sufficiencyOf(model, lesson),
      (each) => findings[each],
    );
    sufficiency = yield* orElse("yes" as const, assess);
  }
  if (sufficiency === "no" && maySearchWeb(tools, options))
    return yield* explainFromWeb(answering, explaining);
  const goesBeyond = sufficiency !== "yes" && options.switches?.beyond_course === true;
  if (sufficiency === "no" && !goesBeyond) {
    yield { restart: { reason: "I read more of the course." } };
    yield { text: notCovered };
    for (const citation of await cite({ quoted: [], further: explaining.quotation.quoted }, tools))
      yield { citation };
    return { ...verdict, outcome: "not_in_materials", offersInstructor: true };
  }

  const draft = yield* checkedDraft(answering, explaining, { lesson, excerpts, goesBeyond });
  yield* show(answering, draft, excerpts);
  return {
    ...verdict,
    outcome: goesBeyond ? "outside" : "written",
    isChecked: draft.doubts !== null && !goesBeyond,
    offersInstructor: sufficiency !== "yes" || Boolean(draft.doubts?.length),
    // The next follow-up builds on this. An attachment is the student's own.
    ...(evidence && question !== evidence.asked && lesson.work === "" && { searchedFor: question }),
  };
}

interface Task {
  readonly lesson: Lesson;
  readonly excerpts: readonly Excerpt[];
  readonly goesBeyond: boolean;
}

interface Draft {
  readonly text: string;
  /** The paragraphs that the passages don't support. Null if that wasn't checked. */
  readonly doubts: readonly string[] | null;
}

/** A reply that has passed every check. One that fails is written again, once. */
async function* checkedDraft(answering: Answering, explaining: Explaining, task: Task): Chunks<Draft> {
  const { model, tools, uses } = answering;
  const { lesson, excerpts, goesBeyond } = task;
  await requireReadable(
    excerpts.map(({ passage }) => passage),
    tools,
  );
  try {
    const write = () => writtenLesson(model, lesson, goesBeyond);
    const text = yield* traced(tools, goesBeyond ? "beyond_course" : "write", write, () => model.chat.name);
    explaining.requireNoSolution(text, lesson.sources);
    const named = namedIn(text);
    if (named.some((at) => excerpts[at] === undefined) || (named.length === 0 && !goesBeyond))
      throw new UnusableReply("The model didn't name the passages that it used.");
    const claims = paragraphsOf(text).filter((each) => !goesBeyond || namedIn(each).length > 0);
    if (!uses("judge_answer") || claims.length === 0) return { text, doubts: null };
    const describe = ({ length }: string[]) =>
      `${claims.length - length} of ${claims.length} paragraphs supported`;
    const check = () => unsupportedClaims(model, claims, { ...lesson, refusal: "" });
    const doubts = yield* orElse(null, traced(tools, "judge_answer", check, describe));
    if (2 * (doubts?.length ?? 0) > claims.length)
      throw new UnusableReply("The sources didn't confirm the model's answer.");
    return { text, doubts };
  } catch (error) {
    if (!(error instanceof UnusableReply) || lesson.refusal !== undefined) throw error;
    return yield* checkedDraft(answering, explaining, {
      ...task,
      lesson: { ...lesson, refusal: error.message },
    });
  }
}

const paragraphsOf = (text: string) => Array.from(markdownBlocks(text), ({ source }) => source);

/** Replaces the first quotation. Each passage is highlighted where it's closest to what the explanation takes from it. */
async function* show(
  { tools, options }: Answering,
  { text, doubts }: Draft,
  excerpts: readonly Excerpt[],
): Chunks {
  const named = namedIn(text);
  const quoted = named.flatMap((at) => {
    const question = paragraphsOf(text)
      .filter((each) => namedIn(each).includes(at))
      .join("\n");
    const excerpt = excerpts[at] && (excerptOf(excerpts[at].passage, { question }) ?? excerpts[at]);
    return excerpt ? shortened(excerpt, (2 * answerWords.most) / named.length) : [];
  });
  await requireReadable(
    excerpts.map(({ passage }) => passage),
    tools,
  );
  const citations = await cite({ quoted }, tools);
  if (citations.length < quoted.length) throw withdrawn();
  const numbered = (markdown: string) =>
    markdown.replaceAll(passageLabels, (labels) =>
      namedIn(labels)
        .map((at) => ` [${named.indexOf(at) + 1}]`)
        .join(""),
    );
  yield { restart: { reason: "I read more of the course." } };
  yield { text: passagesText(quoted) || notCovered };
  yield* citationChunks(citations, quoted, null);
  yield { explanation: numbered(text) };
  yield* attachmentNote(options);
  for (const claim of doubts ?? []) yield { flag: { claim: numbered(claim) } };
}
