/**
 * A strong model teaches from a lecture or whole sections, and the conversation. If the search is sure, it starts to write
 * immediately. Otherwise, or if that reply is refused, it searches again and checks the evidence first. A second call checks the reply.
 */
import { markdownOf } from "#engines/text-analysis/parts.ts";
import type { Chunks, Verdict } from "../pipeline/chunks.ts";
import { traced } from "../pipeline/trace.ts";
import { cite } from "../quotation/cite.ts";
import type { Answering } from "./answering.ts";
import { type Sufficiency, sufficiencyOf, unsupportedClaims } from "./assess.ts";
import { type Explaining, explainFromWeb, maySearchWeb } from "./explain.ts";
import { type Gathered, gather } from "./gather.ts";
import {
  type Lesson,
  namedIn,
  notCovered,
  numbered,
  paragraphsOf,
  readMore,
  streamedLesson,
  type Task,
} from "./lesson.ts";
import { picturesFor } from "./reading.ts";
import { orElse, UnusableReply } from "./request.ts";
import { attachmentNote, labeledSources, questionText, requireReadable, workText } from "./sources.ts";
import { memoryOf } from "./understand.ts";

const findings = { yes: "enough to answer", partly: "enough for a part", no: "not enough" };

/** Asks back, says that the course has no answer, or teaches. A reply that is refused unseen is written again, once. */
export async function* teach(answering: Answering, explaining: Explaining): Chunks<Verdict> {
  const isSure = explaining.quotation.verdict.outcome === "quoted";
  let gathered = yield* gather(answering, explaining, isSure);
  const first = yield* attempt(answering, explaining, gathered, { isSure, refusal: "" });
  if (!(first instanceof UnusableReply)) return first;
  if (isSure) gathered = yield* gather(answering, explaining, false);
  const second = yield* attempt(answering, explaining, gathered, { isSure: false, refusal: first.message });
  if (second instanceof UnusableReply) throw second;
  return second;
}

async function* attempt(
  answering: Answering,
  explaining: Explaining,
  gathered: Gathered,
  { isSure, refusal }: { readonly isSure: boolean; readonly refusal: string },
): Chunks<Verdict | UnusableReply> {
  const { model, tools, options, uses } = answering;
  const { evidence, verdict, quoted } = explaining.quotation;
  const { question, excerpts, meanings } = gathered;
  if (excerpts.length === 0) return verdict;
  const passages = excerpts.map(({ passage }) => passage);
  if (meanings.length > 0) {
    await explaining.clearance.passed;
    await requireReadable(passages, tools);
    yield { text: "\n\nThat could mean several things in this course. Which one do you mean?" };
    for (const label of meanings) yield { choice: { label, question: `${question} (${label})` } };
    return verdict;
  }
  const lesson = await lessonFor(answering, explaining, gathered);
  await requireReadable(passages, tools);
  let sufficiency: Sufficiency = "yes";
  if (!isSure && uses("judge_evidence") && evidence !== null) {
    const assess = () => sufficiencyOf(model, lesson);
    sufficiency = yield* orElse(
      "yes" as const,
      traced(tools, "judge_evidence", assess, (each) => findings[each]),
    );
  }
  if (sufficiency === "no" && maySearchWeb(tools, options))
    return yield* explainFromWeb(answering, explaining);
  const goesBeyond = sufficiency !== "yes" && options.switches?.beyond_course === true;
  if (sufficiency === "no" && !goesBeyond) {
    await explaining.clearance.passed;
    yield readMore;
    yield { text: notCovered };
    for (const citation of await cite({ quoted: [], further: quoted }, tools)) yield { citation };
    return { ...verdict, outcome: "not_in_materials", offersInstructor: true };
  }

  const task = { lesson, excerpts, goesBeyond };
  const writing = streamedLesson(answering, explaining, { ...task, lesson: { ...lesson, refusal } });
  const describe = (result: string | UnusableReply) =>
    typeof result === "string" ? model.chat.name : result.message;
  const text = yield* traced(tools, goesBeyond ? "beyond_course" : "write", writing, describe);
  if (typeof text !== "string") return text;
  yield* attachmentNote(options);
  const doubts = yield* doubtsAbout(answering, text, task);
  for (const claim of doubts ?? []) yield { flag: { claim: numbered(claim, text) } };
  return {
    ...verdict,
    outcome: goesBeyond ? "outside" : "written",
    isChecked: doubts !== null && !goesBeyond,
    offersInstructor: sufficiency !== "yes" || Boolean(doubts?.length),
    // The next follow-up builds on this. An attachment is the student's own.
    ...(evidence && question !== evidence.asked && lesson.work === "" && { searchedFor: question }),
  };
}

async function lessonFor(
  answering: Answering,
  { quotation, foreign, message }: Explaining,
  { excerpts, lectureLength = 0 }: Gathered,
): Promise<Lesson> {
  const texts = excerpts.map(({ passage: { title, heading }, parts }) => {
    const path = new Set([title, ...heading.split(" › ")].filter((each) => each !== ""));
    return `${[...path].join(" › ")}\n${markdownOf(parts)}`;
  });
  const pictures = await picturesFor(quotation.quoted, excerpts, answering);
  return {
    lecture: labeledSources(texts.slice(0, lectureLength)),
    sources: labeledSources(texts.slice(lectureLength), lectureLength),
    images: pictures.map(({ image }) => image),
    pictures: pictures.map(({ at }) => `[P${at + 1}]`),
    conversation: memoryOf(answering.options),
    work: workText(answering.options),
    question: questionText(foreign?.question ?? message.text),
  };
}

/** The paragraphs that the passages don't support, or null if that wasn't checked. Throws if most aren't. */
async function* doubtsAbout(
  { model, tools, uses }: Answering,
  text: string,
  { lesson, excerpts, goesBeyond }: Task,
): Chunks<readonly string[] | null> {
  const claims = paragraphsOf(text).filter((each) => !goesBeyond || namedIn(each).length > 0);
  if (!uses("judge_answer") || claims.length === 0) return null;
  const describe = ({ length }: string[]) =>
    `${claims.length - length} of ${claims.length} paragraphs supported`;
  const check = () => unsupportedClaims(model, claims, lesson);
  const doubts = yield* orElse(null, traced(tools, "judge_answer", check, describe));
  if (2 * (doubts?.length ?? 0) > claims.length)
    throw new UnusableReply("The sources didn't confirm the model's answer.");
  await requireReadable(
    excerpts.map(({ passage }) => passage),
    tools,
  );
  return doubts;
}
