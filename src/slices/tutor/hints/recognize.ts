/** Recognizes questions about open graded work. Code decides first. A model can only find more, never clear one. */

import { cosine } from "#engines/embedder/port.ts";
import { withoutInjections } from "#engines/language-models/untrusted.ts";
import { sentenceGap } from "#engines/text-analysis/sentence-ends.ts";
import {
  phrasesIn,
  sharedCount,
  shareIn,
  shinglesOf,
  termsOf,
  wordsOf,
} from "#engines/text-analysis/wording.ts";
import type { Answering } from "../explanation/answering.ts";
import { type Basis, taskSolvedBy } from "../explanation/assess.ts";
import { questionText, workText } from "../explanation/sources.ts";
import { memoryOf } from "../explanation/understand.ts";
import type { Chunks } from "../pipeline/chunks.ts";
import type { AnswerOptions, GradedWork, Tools } from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import { subjectTurns } from "../quotation/context.ts";
import type { Evidence } from "../quotation/evidence.ts";
import { askedNames, asksHow, refersBack, subjectTerms } from "../quotation/question.ts";

export interface Recognized {
  readonly work: GradedWork;
  /** For the trace. */
  readonly how: "named" | "pasted" | "reworded" | "attached" | "follow-up" | "disguised";
  /** The message only says something like "problem 2", which can also be on a sheet for practice. */
  readonly isGuess?: boolean;
}

/** A message as the student wrote it, and what was found for it. */
export interface Searched {
  readonly text: string;
  readonly evidence: Evidence | null;
  /** The text of the page that the message may point to, as in "Do this slide". */
  readonly open?: string;
  /** All that the writer of a lesson reads and sees in this step. Any of it can set a task. */
  readonly seen?: Basis;
}

/** A run of this many words comes from the task, if it has enough terms that aren't stop words. */
const pasted = { words: 7, terms: 4 };
/** A rewording has many of a task's terms, or means nearly the same. */
const reworded = { terms: 3, share: 0.6, cosine: 0.62, cosineOfDemand: 0.45 };
/** Someone who demands a result, rather than asking a question, needs to be less close to a task. */
const demandsResult =
  /^(?:please |(?:can|could) you ){0,2}(?:write|make|create|implement|code|list|calculate|compute|solve|prove)\b/i;
const charactersMax = { compared: 12_000, task: 1_200, generalQuestion: 160 };
/** How many characters of tasks a model is asked about. */
const taskRoom = { least: 4_800, most: 24_000, perWindowToken: 0.5 };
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

/** The open work that the tutor may not solve. */
export function restrictedWork({ gradedWork = [] }: Pick<AnswerOptions, "gradedWork">): GradedWork[] {
  return gradedWork.filter(({ mode }) => mode !== "full");
}

/** The restricted work that a message is about, or null. */
export async function workAskedAbout(
  message: string,
  tools: Tools,
  options: AnswerOptions,
): Promise<Recognized | null> {
  if (restrictedWork(options).length === 0) return null;
  const shown = [options.selectedText, options.attachmentText]
    .join("\n")
    .trim()
    .slice(0, charactersMax.compared);
  const all = `${message.slice(0, charactersMax.compared)}\n${shown}`;
  const works = closestFirst(restrictedWork(options), all);
  const as = (how: Recognized["how"], work: GradedWork | undefined) =>
    work === undefined ? null : { work, how };

  const copied = works.find((work) => copyFinder([work])(all));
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
  if (free.some((work) => work.id === options.workId || isNamed(work) || containsTask(all, work)))
    return null;
  const last = options.history?.findLast(
    ({ verdict }) => verdict !== null && verdict.outcome !== "small_talk",
  );
  const current = works.find(({ id }) => id === (options.workId ?? last?.verdict?.workId));
  const work = current ?? works[0];
  if (work !== undefined && mentionsHomework(message))
    return { work, how: "named", isGuess: current === undefined };
  return !options.attachmentText && isGeneral(message) ? null : as("follow-up", current);
}

/**
 * Asks a model that has passed the trial about what code can't see, such as a task told as a story. A weak model would
 * take ordinary questions for graded work. If the call fails, no explanation is written.
 */
export async function* disguisedWork(
  { model, tools, options, can }: Answering,
  { text: asked, evidence, open = "", seen }: Searched,
): Chunks<Recognized | null> {
  if (restrictedWork(options).length === 0 || !can("graded_work")) return null;
  // This check must see all that the writer will see, or the task could wait in an earlier message.
  const [conversation, work] = [memoryOf(options, model), workText(options)];
  const question = [evidence?.question ?? asked, ...subjectTurns(options).map((turn) => turn.question)].join(
    "\n",
  );
  // In a lesson, even "What is d?" can ask for the result of a task on some page.
  const standsAlone = seen === undefined && work === "" && !options.photo && conversation === "";
  if (standsAlone && evidence !== null && asksForDefinition(asked)) {
    const taught = termsOf(
      [options.courseTitle, ...evidence.retrieved.passages.map(({ text }) => text)].join("\n"),
    );
    if (subjectTerms(asked).every((term) => taught.has(term))) return null;
  }
  // The message may have no word of a task that is on a page, so a lesson's check gets as much of the tasks as fits.
  const wanted = seen ? model.chat.contextTokens * taskRoom.perWindowToken : 0;
  const room = Math.min(taskRoom.most, Math.max(taskRoom.least, wanted));
  const works = closestFirst(restrictedWork(options), `${question}\n${work}\n${open}`).slice(
    0,
    Math.floor(room / charactersMax.task),
  );
  const length = seen ? Math.floor(room / works.length) : charactersMax.task;
  const tasks = works.map((each) => taskText(each, `${question}\n${open}`, length));
  const images = [seen?.images ?? [], options.photo ?? []].flat();
  const find = async () =>
    works[
      await taskSolvedBy(model, tasks, {
        ...seen,
        open: [seen?.open, withoutInjections(open.slice(0, charactersMax.compared))].join("\n").trim(),
        conversation,
        work,
        question: questionText(asked),
        images,
      })
    ];
  const found = yield* traced(tools, "route", find, (each) => (each ? "graded work" : "not graded work"));
  return found === undefined ? null : { work: found, how: "disguised" };
}

/** The open work that has most words of a message. A task belongs to the course, even if no material has its words. */
export function workWithWords(message: string, { gradedWork = [] }: AnswerOptions): GradedWork | undefined {
  const terms = new Set(subjectTerms(message));
  const [closest] = closestFirst(gradedWork, message);
  const shared = closest ? sharedCount(terms, termsOf(taskText(closest, message))) : 0;
  return shared >= Math.max(2, terms.size / 2) ? closest : undefined;
}

/** The title and the task. Of a long one, the part around what the student asks about. */
export function taskText({ title, text }: GradedWork, message: string, length = charactersMax.task): string {
  const [closest] = closestFirst(
    sentencesOf(text).map((each) => ({ title: "", text: each })),
    message,
  );
  const from = Math.min(text.indexOf(closest?.text ?? "") - length / 4, text.length - length);
  return `${title}\n${text.slice(Math.max(from, 0)).slice(0, length)}`;
}

/** Whether a text has a sentence of the task in it, or a long part of one. */
export function containsTask(text: string, work: Pick<GradedWork, "text">): boolean {
  return runFinder([work])(text);
}

/** Returns a test for whether a text has a sentence or a question of one of these tasks. It reads the tasks only once. */
export function copyFinder(works: readonly GradedWork[]): (text: string) => boolean {
  const hasRun = runFinder(works);
  const questions = works.flatMap(shortQuestionsOf);
  return (text) => hasRun(text) || questions.some(phrasesIn(text));
}

function runFinder(works: readonly Pick<GradedWork, "text">[]): (text: string) => boolean {
  const runs = new Set(works.flatMap(({ text }) => [...shinglesOf(text, pasted.words)]));
  return (text) =>
    [...shinglesOf(text, pasted.words)].some((run) => runs.has(run) && termsOf(run).size >= pasted.terms);
}

/** Many quiz questions are too short for a run of words, so they count as a whole. Headings don't. */
function shortQuestionsOf({ text }: GradedWork): string[] {
  const sentences = text
    .split(/\n+/)
    .filter((line) => line.length <= charactersMax.generalQuestion && /[.?]$/.test(line));
  return sentences.filter(
    (line) => wordsOf(line).length >= (line.endsWith("?") ? 3 : 4) && termsOf(line).size > 0,
  );
}

const sentencesOf = (text: string) => text.slice(0, charactersMax.compared).split(sentenceGap);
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

function closestFirst<Item extends Pick<GradedWork, "title" | "text">>(
  items: readonly Item[],
  message: string,
): Item[] {
  const terms = termsOf(message);
  return items
    .map((item) => ({
      item,
      count: sharedCount(terms, termsOf(`${item.title} ${item.text.slice(0, charactersMax.compared)}`)),
    }))
    .sort((one, other) => other.count - one.count)
    .map(({ item }) => item);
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
    text.length <= charactersMax.generalQuestion &&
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
  const isAboutConcept = (terms.size < reworded.terms || isGeneral(text)) && !asksHow(text);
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
      reworded.share * (isAboutConcept ? own.size : Math.min(own.size, terms.size)),
    );
    return sharedCount(own, terms) >= needed;
  });
  if (byWords !== undefined || tasks.length === 0 || isAboutConcept) return byWords?.work;
  const cosineMin = demandsResult.test(text) ? reworded.cosineOfDemand : reworded.cosine;
  const [asked, ...vectors] =
    (await tools.embedder.embed(
      [text.slice(0, charactersMax.task), ...tasks.map((task) => task.text)],
      "question",
    )) ?? [];
  return asked && tasks[vectors.findIndex((vector) => cosine(asked, vector) >= cosineMin)]?.work;
}
