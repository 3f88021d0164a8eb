/** Finds the open graded work that the wording of a message suggests. A strong model's reply to it is then reviewed. */

import { cosine } from "#engines/embedder/port.ts";
import { sentenceGap } from "#engines/text-analysis/sentence-ends.ts";
import { phrasesIn, sharedCount, shareIn, termsOf, wordsOf } from "#engines/text-analysis/wording.ts";
import type { AnswerOptions, GradedWork, Tools } from "../pipeline/tools.ts";
import { searchedCharactersMax } from "../quotation/context.ts";
import { askedNames, refersBack, subjectTerms } from "../quotation/question.ts";
import { closestFirst, comparedMax, copies, restrictedWork, sentencesOf, taskText } from "./tasks.ts";

export interface Recognized {
  readonly work: GradedWork;
  readonly how: "named" | "pasted" | "reworded" | "attached" | "follow-up";
  /** The message only says something like "problem 2", which can also be on a sheet for practice. */
  readonly isGuess?: boolean;
}

/** A rewording has most terms of a task. A question about a concept has many of them too, so it needs more. */
const reworded = { terms: 3, share: 0.6, shareOfConcept: 0.8, cosine: 0.45 };
/** Someone who demands a result, rather than asking a question, needs to be less close to a task. */
const demandsResult =
  /^(?:please |(?:can|could) you ){0,2}(?:write|make|create|implement|code|list|calculate|compute|solve|prove)\b/i;
const asksForMethod = /\bhow (?:to|(?:do|can|would|should) (?:i|we))\b|\bcode\b/i;
const generalCharactersMax = 160;
/** How many sentences are embedded. */
const closestMax = 4;
const kinds = "(?:lab|essay|quiz|report|project|exercise|worksheet|assignment)";
/** Programming courses also have "the assignment operator". */
const homework = new RegExp(
  `\\b(?:homework|hw|problem set|(?:my|our|this|weeks) ${kinds}|the (?:assignment|lab|quiz|essay)|(?:${kinds}|question|problem|task) \\d{1,2})\\b(?! (?:operator|statement|expression))`,
);
/** Students call work by one word of its title: "the pendulum lab". */
const nickname = new RegExp(
  `\\b(?:the|my|our|this|that) (\\S{1,30}) ${kinds}\\b(?! (?:operator|statement|expression))`,
  "i",
);
const personal =
  /\b(?:my|mine|answers?|solutions?|solve|hints?|start|stuck|next|rest|steps?|results?|submit)\b/i;

/** The restricted work that a message is about, or null. */
export async function workAskedAbout(
  message: string,
  tools: Tools,
  options: AnswerOptions,
): Promise<Recognized | null> {
  if (restrictedWork(options).length === 0) return null;
  const shown = [options.selectedText, options.attachmentText].join("\n").trim().slice(0, comparedMax);
  const all = `${message.slice(0, comparedMax)}\n${shown}`;
  const works = closestFirst(restrictedWork(options), all);
  const as = (how: Recognized["how"], work: GradedWork | undefined) =>
    work === undefined ? null : { work, how };

  const copied = works.find((work) => copies(all, work));
  if (copied !== undefined) return as("pasted", copied);
  const isNamed = namedIn(message);
  const named = works.find(isNamed);
  if (named !== undefined) return as("named", named);
  if (shown === "" && asksForDefinition(message)) return null;
  const similar = await similarWork(message, works, tools);
  if (similar !== undefined) return as("reworded", similar);
  const attached = options.attachmentText
    ? (works.find(namedIn(shown)) ?? (await similarWork(shown, works, tools)))
    : undefined;
  if (attached !== undefined) return as("attached", attached);

  // The checks below are only guesses, so stop if the message is clearly about work for which the tutor may give full help.
  const free = options.gradedWork?.filter(({ mode }) => mode === "full") ?? [];
  if (free.some((work) => work.id === options.workId || isNamed(work) || copies(all, work))) return null;
  const last = options.history?.findLast(
    ({ verdict }) => verdict !== null && verdict.outcome !== "small_talk",
  );
  const current = works.find(({ id }) => id === (options.workId ?? last?.verdict?.workId));
  const work = current ?? works[0];
  if (work !== undefined && mentionsHomework(message))
    return { work, how: "named", isGuess: current === undefined };
  return !options.attachmentText && isGeneral(message) ? null : as("follow-up", current);
}

/** The open work that has most words of a message. A task belongs to the course, even if no material has its words. */
export function workWithWords(message: string, { gradedWork = [] }: AnswerOptions): GradedWork | undefined {
  const terms = new Set(subjectTerms(message));
  const [closest] = closestFirst(gradedWork, message);
  const shared = closest ? sharedCount(terms, termsOf(taskText(closest, message))) : 0;
  return shared >= Math.max(2, terms.size / 2) ? closest : undefined;
}

const mentionsHomework = (message: string) => homework.test(wordsOf(message).join(" "));

/** Whether a message only says how the work is going, as in "This homework is killing me", and asks for nothing. */
export function isRemarkOnWork(message: string): boolean {
  const [, subject = "", remark = ""] =
    /^(.{1,40}?) (?:is|was|has been) ([\p{L}'’ ]{1,40})[^\p{L}\p{N}?]{0,9}$/iu.exec(message.trim()) ?? [];
  return (
    mentionsHomework(subject) &&
    !personal.test(remark) &&
    !/\b(?:wh(?:at|y|ich|ere|en)|how|help|please|do|about|to)\b/i.test(message)
  );
}

/** A title such as "While loops" is also a topic, so it only names the work in a message that is about work. */
function namedIn(message: string): (work: GradedWork) => boolean {
  const has = phrasesIn(message);
  const terms = termsOf(message);
  const isAboutWork =
    mentionsHomework(message) ||
    new RegExp(`\\b(?:${kinds}|solve|solution|answers?|for me)\\b`, "i").test(message);
  const called = termsOf(nickname.exec(message)?.[1] ?? "");
  return ({ title }) => {
    const label = /^\p{L}{2,20}(?: \p{L}{2,20})? ?\d{1,3}/u.exec(title)?.[0];
    if (label !== undefined && !/^(?:chapter|week|unit)/i.test(label) && has(label)) return true;
    return (
      (has(title) && wordsOf(title).length > 3 && !asksForDefinition(message)) ||
      sharedCount(termsOf(title), called) > 0 ||
      (isAboutWork && shareIn(termsOf(title), terms) > 0.6)
    );
  };
}

/** One short question that stands alone and isn't about the student's own work. */
function isGeneral(message: string): boolean {
  const text = message.trim();
  return (
    text.length <= generalCharactersMax &&
    text.split(sentenceGap).length === 1 &&
    /^(?:what|why|how|when|where|which|who|(?:can you |please )?(?:explain|define)|tell me about|is|are|does)\b/i.test(
      text,
    ) &&
    subjectTerms(text).length > 0 &&
    !/[\d=]/.test(text) &&
    !(refersBack(text) || personal.test(text) || mentionsHomework(text))
  );
}

const asksForDefinition = (message: string) =>
  isGeneral(message) && askedNames(message).length > 0 && subjectTerms(message).length <= 4;

async function similarWork(
  text: string,
  works: readonly GradedWork[],
  tools: Tools,
): Promise<GradedWork | undefined> {
  const terms = termsOf(text);
  const isDemand = demandsResult.test(text);
  const wantsResult = isDemand || asksForMethod.test(text);
  const share = !wantsResult && isGeneral(text) ? reworded.shareOfConcept : reworded.share;
  const sentences = works.flatMap((work) =>
    sentencesOf(work.text).map((each) => ({ work, title: "", text: each })),
  );
  const tasks = closestFirst(
    sentences.filter((each) => termsOf(each.text).size >= reworded.terms),
    text,
  ).slice(0, closestMax);
  const byWords = tasks.find((task) => {
    const own = termsOf(task.text);
    // A long text has a few words of any task by chance.
    const needed = Math.max(
      reworded.terms,
      terms.size / 20,
      share * (wantsResult ? Math.min(own.size, terms.size) : own.size),
    );
    return sharedCount(own, terms) >= needed;
  });
  if (byWords !== undefined || tasks.length === 0 || !isDemand) return byWords?.work;
  const [asked, ...vectors] =
    (await tools.embedder.embed(
      [text.slice(0, searchedCharactersMax), ...tasks.map((task) => task.text)],
      "question",
    )) ?? [];
  return asked && tasks[vectors.findIndex((vector) => cosine(asked, vector) >= reworded.cosine)]?.work;
}
