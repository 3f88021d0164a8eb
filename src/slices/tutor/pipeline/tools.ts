/** What `answer()` works with. The caller binds the tools to one person and one course. */
import type { Clock } from "#base/clock.ts";
import type { ChatImage, ChatModel } from "#engines/chat/port.ts";
import type { TextEmbedder } from "#engines/classifier/classifier.ts";
import type { Distress } from "#engines/distress/patterns.ts";
import type { WebSearch } from "#engines/web-search/port.ts";
import type { Passage, Retrieved } from "#slices/search/api.ts";
import type { Link, Verdict } from "./pieces.ts";
import type { SchoolTopic } from "./route.ts";
import type { StageSwitches } from "./stage-names.ts";

/** The kind of the passages that instructors wrote as answers. Their title is the question. */
export const courseAnswerKind = "course_answer";

export interface Tools {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** The best passages that the person may read, best first. `expansion` adds to the question's words and meaning. */
  retrieve(question: string, limit: number, expansion?: string): Promise<Retrieved>;
  /** Those of the passages that are stored unchanged, and that the person may read right now. */
  stillReadable(passages: readonly Passage[]): Promise<readonly Passage[]>;
  /** The page that opens at a passage, with a quote highlighted. */
  pathOf(passage: Passage, quote: string): string;
  /** The titles of the first few materials that the person may read. Empty if there are none. */
  topics(): Promise<readonly string[]>;
  /** Refuses if the asker's access token doesn't cover the topic. */
  schoolFacts(topic: SchoolTopic): Promise<SchoolFacts>;
  /** For comparing and classifying messages. If it's off or busy, words are compared. */
  readonly embedder: TextEmbedder;
  /** Without a chat model, the tutor quotes. */
  readonly chat?: ChatModel | null;
  readonly webSearch?: WebSearch | null;
}

/** What the school knows about the course, as this person may see it. */
export interface SchoolFacts {
  readonly timeZone: string;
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
  readonly answer: string;
  readonly verdict: Verdict | null;
}

/** Graded work that is open for the student. */
export interface GradedWork {
  readonly id: string;
  readonly title: string;
  readonly text: string;
  readonly mode: "full" | "hints" | "off";
  /** The highest level of hint that the student got for it, in any conversation. 0 at first. */
  readonly hintLevel: number;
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
  readonly selectedText?: string | undefined;
  /** The material that is open next to the chat. */
  readonly materialId?: string | undefined;
  /** The graded work that is open next to the chat. */
  readonly workId?: string | undefined;
  readonly gradedWork?: readonly GradedWork[] | undefined;
  /** If the caller has already noticed distress. The reply then has nothing from the course. */
  readonly distress?: Distress | undefined;
  /** Whom students in distress can talk to, in the school's words. */
  readonly supportContact?: string | undefined;
}
