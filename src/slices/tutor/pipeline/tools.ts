/** What `answer()` works with. The caller binds the tools to one person and one course. */

import type { Clock } from "#base/clock.ts";
import type { PracticeOffer, PracticeWish } from "#contributions/practice.ts";
import type { TextEmbedder } from "#engines/classifier/classifier.ts";
import type { DistressCheck } from "#engines/distress/distress.ts";
import type { ChatImage, ChatModel } from "#engines/language-models/port.ts";
import type { Reranker } from "#engines/reranker/port.ts";
import type { Neighbors } from "#engines/text-index/port.ts";
import type { WebSearch } from "#engines/web-search/port.ts";
import type { Language } from "#shared/languages.ts";
import type { PersonalLookup } from "#shared/tutor-lesson.ts";
import type { Passage, Retrieved } from "#slices/search/api.ts";
import type { Citation, Link, Verdict } from "./chunks.ts";
import { type Ability, defaultSwitches, type StageSwitches } from "./stage-names.ts";

/** The kind of the passages that instructors wrote as answers. Their title is the question. */
export const courseAnswerKind = "course_answer";
/** The kind of an answer in the forum that an instructor has endorsed. */
export const endorsedAnswerKind = "endorsed_answer";
/** The kind of a definition that an instructor wrote in the study guide. Its title is the term. */
export const keyTermKind = "key_term";
/** What instructors stand behind. It comes before the materials if its title fits the question. */
export const answerKinds: readonly string[] = [courseAnswerKind, endorsedAnswerKind, keyTermKind];
/** The kind of a page from a website that instructors have added. */
export const webPageKind = "web_page";
/** The kind of a practice problem. Its title is its sheet, and its heading is its number. */
export const problemKind = "problem";

/** Questions about the course itself, which the school's data answers. */
export const schoolTopics = [
  "due",
  "grade",
  "submitted",
  "instructor",
  "schedule",
  "late",
  "absence",
  "exception",
  "submitting",
  "grading",
  "exam",
] as const;
export type SchoolTopic = (typeof schoolTopics)[number];

/** What a student can want to know about the subject. `check`: whether their own work or code is right. */
export const wishes = [
  "answer",
  "simpler",
  "example",
  "more",
  "check",
  "summary",
  "plan",
  "practice",
] as const;
export type Wish = (typeof wishes)[number];

/** A message about the subject. */
export interface Message {
  readonly text: string;
  readonly wish: Wish;
  /** The text without the words that make the wish: "loops" in "Quiz me on loops". Can be empty. */
  readonly topic: string;
}

export interface Tools {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** The best passages that the person may read, best first. `expansion` adds to the question's words and meaning. */
  retrieve(question: string, limit: number, expansion?: string): Promise<Retrieved>;
  /** Those of the passages that are stored unchanged, and that the person may read right now. */
  stillReadable(passages: readonly Passage[]): Promise<readonly Passage[]>;
  /** Whether one of these is from a material with students' words, such as the notes or recording of a class. */
  quotesStudents?(passages: readonly Passage[]): Promise<boolean>;
  /** The passages before and after one, in the same version of its material. */
  neighborsOf(passage: Passage): Promise<Neighbors<Passage>>;
  /** The page that opens at a passage, with a quote highlighted. */
  pathOf(passage: Passage, quote: string): string;
  /** The materials that the person may read, in the order of the course. */
  outline(): Promise<readonly OutlineEntry[]>;
  /** The first passages of one of those, to choose from. Pass those that are used to `noteSources`. */
  browse(materialId: string, limit: number): Promise<readonly Passage[]>;
  /** The practice problems that the person can work on, without solutions. Pass those that are used to `noteSources`. */
  problems?(): Promise<readonly Passage[]>;
  /** The stored answer is only shown while these are readable. The other tools note what they return themselves. */
  noteSources?(sources: readonly Pick<Passage, "kind" | "sourceId" | "version">[]): void;
  /** Missing when other people can read the answer too. */
  readonly ownRecords?: OwnRecords;
  /** Each slide as its author made it. Null if it has no picture, or if making one takes too long. */
  picturesOf?(slides: readonly Passage[]): Promise<readonly (ChatImage | null)[]>;
  /** The titles of the first few materials that the person may read. Empty if there are none. */
  topics(): Promise<readonly string[]>;
  /** Refuses if the asker's access token doesn't cover the topic. */
  schoolFacts(topic: SchoolTopic): Promise<SchoolFacts>;
  /** A round of practice on these places of the materials, or on the whole course if there are none. */
  offerRound?(places: PracticeWish["places"]): Promise<PracticeOffer | null>;
  /** For comparing and classifying messages. If it's off or busy, words are compared. */
  readonly embedder: TextEmbedder;
  readonly reranker?: Pick<Reranker, "score">;
  /** Without a chat model, the tutor quotes. */
  readonly chat?: ChatModel | null;
  /** Whether the chat model has passed the trial for this. */
  can?(ability: Ability): boolean;
  readonly webSearch?: WebSearch | null;
}

/** Those of the student's own records that a strong model may read. */
export type OwnRecords = { readonly [Name in PersonalLookup]?: () => Promise<string> };

export interface OutlineEntry {
  readonly materialId: string;
  readonly title: string;
  /** Instructors often put "Lecture 3" here. */
  readonly description?: string;
  readonly isSyllabus?: boolean;
  /** The titles of its module and that module's section, if it has them. */
  readonly within: readonly string[];
}

/** What the school knows about the course, as this person may see it. */
export interface SchoolFacts {
  /** The time zones of the reader and of the course. */
  readonly timeZones: Readonly<Record<"own" | "course", string>>;
  /** The language of dates and lists. The sentences around them are translated when they are read. */
  readonly language: Language;
  readonly instructors: readonly string[];
  readonly work: readonly WorkFact[];
  /** The grade so far, such as "87% (B+)". Null if there is none or it's hidden. */
  readonly total: string | null;
  readonly paths: Readonly<Record<"work" | "grades", Link["path"]>>;
}

export interface WorkFact {
  readonly title: string;
  readonly path: string;
  /** With the student's extension, if any. */
  readonly dueAt: number | null;
  readonly submittedAt: number | null;
  /** The released grade, such as "8 of 10". */
  readonly grade: string | null;
}

/** An earlier question of the conversation. */
export interface Turn {
  readonly question: string;
  readonly selection?: string;
  readonly answer: string;
  readonly explanation?: string;
  readonly citations?: readonly Citation[];
  readonly verdict: Verdict | null;
}

/** Graded work that is open for the student. */
export interface GradedWork {
  readonly id: string;
  readonly title: string;
  readonly text: string;
  readonly mode: "full" | "hints" | "check_steps" | "off";
  /** Whether the student may not have read all of `text`, as with a game's questions. Only code then gets it, and no model. */
  readonly isSecret?: boolean;
}

export interface AnswerOptions {
  readonly courseTitle: string;
  /** Without it, `defaultSwitches`. */
  readonly switches?: StageSwitches | undefined;
  /** Oldest first. */
  readonly history?: readonly Turn[] | undefined;
  /** The text of an attached file or photo. */
  readonly attachmentText?: string | undefined;
  /** The attachment, if it's a photo that a model can take. */
  readonly photo?: ChatImage | undefined;
  /** Set if the model only gets the text that was recognized in a photo. With consent, it may get the picture. */
  readonly scan?: { readonly needsConsent: boolean };
  readonly selectedText?: string | undefined;
  /** The material that is open next to the chat. */
  readonly materialId?: string | undefined;
  /** Its page or slide, from 1. */
  readonly page?: number | undefined;
  /** The practice problem that is open next to the chat. */
  readonly problemId?: string | undefined;
  /** Whether any earlier turn of the conversation may have read the student's own records. */
  readonly followsPersonalTurn?: boolean | undefined;
  /** The graded work that is open next to the chat. */
  readonly workId?: string | undefined;
  readonly gradedWork?: readonly GradedWork[] | undefined;
  /** If the caller has already checked the message. After distress, the reply has nothing from the course. */
  readonly distress?: DistressCheck | undefined;
  /** Why the tutor is closed. The message only got through because it may show distress. */
  readonly closed?: string | undefined;
  /** Whom students in distress can talk to, in the school's words. */
  readonly supportContact?: string | undefined;
}

/** Whether a chat model will try to write the answer. */
export function canExplain({ chat, can }: Tools, options: AnswerOptions): boolean {
  const { switches = defaultSwitches, attachmentText } = options;
  return Boolean(chat && can?.("explain") && switches.write && (!attachmentText || can("resist")));
}
