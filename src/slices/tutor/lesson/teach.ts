/** The path of a strong model: one call, streamed word by word. Code decides what it may read, and what that costs. */

import { type ChatMessage, ModelFailure, type ToolCall } from "#engines/language-models/port.ts";
import { fallBack, unfinished, withModel } from "../explanation/answering.ts";
import { judged } from "../explanation/assess.ts";
import { labeled, UnusableReply, visible } from "../explanation/request.ts";
import { declineWork } from "../hints/show-concept.ts";
import { restrictedWork } from "../hints/tasks.ts";
import { type Intent, isOneOf, readMessage, recognizeIntent, smallTalk } from "../intents/intent.ts";
import { cached } from "../pipeline/cached.ts";
import type { Chunks, Outcome, Verdict } from "../pipeline/chunks.ts";
import { type AnswerOptions, canExplain, schoolTopics, type Tools } from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import { offerPractice } from "../quotation/practice.ts";
import { quotedAnswer } from "../quoted-answer.ts";
import { passagesIn } from "./desk.ts";
import { type Lesson, prepareLesson } from "./lesson.ts";
import { keyOf, runLookup } from "./lookup.ts";
import { lookups } from "./lookups.ts";
import { lessonRequest, tasksText } from "./prompt.ts";
import { ShownReply } from "./reply.ts";
import { reviewed } from "./review.ts";
import type { LessonTools } from "./tools.ts";

/** Calls in which the model can write. The last one has no tools. */
export const stepsMax = 4;
const lookupsMax = 8;
/** A server can ignore the limit of tokens. */
const replyCharactersMax = 30_000;
/** After these, a quarter of the course may still fit. */
const tooLarge = ["too_long", "own_budget", "not_allowed"];
const noAnswer = () => new UnusableReply("The model didn't get to an answer.");

/** All that the model has written, with its labels. */
interface Draft {
  text: string;
  isTruncated: boolean;
}

/** Whether the model gets this path. */
export function canTeach(tools: Tools, options: AnswerOptions): boolean {
  return Boolean(canExplain(tools, options) && tools.can?.("resist") && tools.can("tools"));
}

/** Streams the model's answer. If there is none, the student gets the reply without a model. */
export async function* teach(text: string, given: LessonTools, options: AnswerOptions): Chunks<Verdict> {
  // Several parts of an answer need the same material. The desk checks that it's still readable.
  const tools = { ...given, browse: cached(given.browse) };
  const attempt = (share: number) =>
    withModel({ tools, options }, async function* (answering) {
      return yield* giveLesson(await prepareLesson(answering, text, share));
    });
  let result = yield* attempt(1);
  if (result instanceof ModelFailure && tooLarge.includes(result.kind)) {
    yield { restart: { reason: "" } };
    result = yield* attempt(0.25);
  }
  if (!(result instanceof ModelFailure)) return result;
  yield fallBack(result);
  return yield* quotedAnswer(text, { ...given, chat: null }, options);
}

async function* giveLesson(lesson: Lesson): Chunks<Verdict> {
  const { tools, options, question, suspected, desk, switches } = lesson;
  if (suspected?.how === "pasted" && suspected.work.mode === "off") return yield* declineWork(suspected);
  // A question about graded work can contain that work, so instructors don't see who asked it.
  const about = suspected && suspected.how !== "follow-up" && { workId: suspected.work.id };
  yield unfinished({ outcome: "written", offersInstructor: false, ...about });
  let shown = new ShownReply(lesson);
  yield* shown.showNamedPage();
  const draft: Draft = { text: "", isTruncated: false };
  const results = yield* lookUpAndWrite(lesson, draft, shown);
  if (draft.text.trim() === "") throw noAnswer();

  if (lesson.graded?.mode === "off") {
    yield { restart: { reason: "" } };
    return yield* declineWork({ work: lesson.graded, how: "named" });
  }
  const checks = results.filter((result) => result.startsWith("check_work"));
  const text = needsReview(lesson) ? yield* reviewed(lesson, draft.text, checks) : draft.text;
  if (text !== draft.text && shown.written !== "") {
    yield { restart: { reason: "" } };
    shown = new ShownReply(lesson);
    yield* shown.showNamedPage();
  }
  yield* shown.show(text, { isWhole: true });
  if (!shown.hasWords) throw noAnswer();

  const cited = [...shown.numbers.keys()];
  const intent = await recognizeIntent(question, tools);
  // The model can't link to a round of practice.
  if (intent === "practice")
    for await (const { link } of offerPractice(readMessage(question, intent), tools, options))
      if (link) yield { link };
  const graded = lesson.graded ?? (text === draft.text ? undefined : suspected?.work);
  const isCited = passagesIn(cited.flatMap((label) => desk.sourcesOf(label))).length > 0;
  const verdict: Verdict = {
    outcome: outcomeOf(lesson, { intent, isCited, isGraded: graded !== undefined }),
    offersInstructor: false,
    ...(graded ? { workId: graded.id } : about),
    ...(draft.isTruncated && text === draft.text && { isTruncated: true }),
  };
  if (!switches.judge_answer || cited.length === 0 || lesson.done.has("own_records")) return verdict;
  return yield* judged(
    lesson,
    { sources: desk.textOf(cited), question: lesson.asked.message, answer: text },
    verdict,
  );
}

const needsReview = ({ suspected, graded }: Lesson) => suspected !== null || graded !== undefined;

/** Calls the model until it needs no more lookups, and returns their results. */
async function* lookUpAndWrite(lesson: Lesson, draft: Draft, shown: ShownReply): Chunks<string[]> {
  const { model, tools, options, course, desk, switches } = lesson;
  const background = [
    course.shared,
    labeled({ tasks: tasksText(restrictedWork(options), model) }),
    course.chosen,
  ];
  const history = lesson.history.flatMap(({ question, answer }): ChatMessage[] => [
    { role: "user", text: question },
    { role: "assistant", text: answer },
  ]);
  const photo = options.photo ? [options.photo] : [];
  const results: string[] = [];
  const called = new Set<string>();
  let isRepeating = false;
  for (let step = 1; ; step++) {
    await tools.requireConsent?.();
    await desk.requireReadable();
    const left: number = step < stepsMax && !isRepeating ? lookupsMax - results.length : 0;
    const listed = lookups.filter((each) => left > 0 && each.isListed(lesson));
    const sections = {
      ...lesson.asked,
      sources: desk.added.join("\n\n"),
      pictures: [...desk.pictures.keys(), ...photo.map(() => "The student's photo")],
      lookups: results,
      begun: draft.text,
    };
    const images = [...desk.pictures.values(), ...photo];
    const prompt = { background, history, sections, images, tools: listed.map(({ tool }) => tool) };
    const writing = write(lessonRequest(model, prompt, switches), lesson, draft, shown);
    const calls = yield* traced(tools, "write", writing, () => model.chat.name);
    if (calls.length === 0 || left === 0) return results;
    if (draft.text.trim() !== "") draft.text += "\n\n";
    await desk.requireReadable();
    for (const call of calls.slice(0, left)) {
      if (called.has(keyOf(call))) isRepeating = true;
      else results.push(yield* runLookup(call, listed, lesson));
      called.add(keyOf(call));
    }
  }
}

/** One call. Its words are added to `draft`, and shown unless they wait for the review. Returns the tools that it calls. */
async function* write(
  request: ReturnType<typeof lessonRequest>,
  lesson: Lesson,
  draft: Draft,
  shown: ShownReply,
): Chunks<ToolCall[]> {
  const works = restrictedWork(lesson.options);
  const calls: ToolCall[] = [];
  try {
    for await (const chunk of lesson.model.chat.stream(request)) {
      // Some gateways end a reply with an empty call.
      if (chunk.type === "toolCall" && chunk.call.name !== "") calls.push(chunk.call);
      if (chunk.type === "end" && chunk.isTruncated) draft.isTruncated = true;
      if (chunk.type !== "text") continue;
      draft.text += visible(chunk.text);
      if (draft.text.length > replyCharactersMax) throw new ModelFailure("endless");
      // A server that can't read its model's tool calls passes them on as text.
      if (/^[\s[]{0,9}\{\s{0,9}"/.test(draft.text)) throw noAnswer();
      const task = /\[graded:(\d+)/.exec(draft.text)?.[1];
      if (task !== undefined) lesson.graded = works[Number(task) - 1] ?? works[0];
      if (!needsReview(lesson) && /[^\s[{]/.test(draft.text))
        yield* shown.show(draft.text, { isWhole: false });
    }
  } catch (error) {
    // What the student is reading stays, and they can ask for the rest.
    if (!(error instanceof ModelFailure) || error instanceof UnusableReply) throw error;
    if (!shown.hasWords && error.kind !== "endless") throw error;
    draft.isTruncated = true;
  }
  return draft.isTruncated ? [] : calls;
}

/** The outcome decides whether instructors see the question. What would be private without a model stays private. */
function outcomeOf(
  { done, isOffTopic, history }: Lesson,
  {
    intent,
    isCited,
    isGraded,
  }: { readonly intent: Intent } & Readonly<Record<"isCited" | "isGraded", boolean>>,
): Outcome {
  if (done.has("own_records") || isOneOf(schoolTopics, intent)) return "school_facts";
  if (isGraded) return "hint";
  if (isOneOf(smallTalk, intent)) return "small_talk";
  if (isCited) return "written";
  if (intent === "practice") return "asked_back";
  // In a conversation, such a message is more often "Why?" or the answer to a question.
  if (isOffTopic) return history.length > 0 ? "small_talk" : "off_topic";
  return "outside";
}
