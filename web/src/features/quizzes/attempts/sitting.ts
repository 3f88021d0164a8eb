/** What the parts of an open attempt's page pass to each other. */
import type { ReadOutput } from "../../../client/contract.ts";
import type { AnsweredQuestion, AnswerQueue, Entry } from "./answer-queue.ts";
import type { AttemptClock } from "./timer.tsx";

/** What all questions of an open attempt share. */
export interface Sitting extends Pick<ReadOutput<"quizzes.getAttempt">, "scoring" | "images"> {
  readonly attemptId: string;
  readonly clock: AttemptClock;
  readonly queue: AnswerQueue;
  /** Changes the number of files that are on their way. */
  readonly setUploading: (change: (count: number) => number) => void;
  readonly setSubmitting: (isSubmitting: boolean) => void;
}

export interface OpenQuestionProps {
  readonly sitting: Sitting;
  readonly question: AnsweredQuestion;
  readonly entry: Entry;
}
