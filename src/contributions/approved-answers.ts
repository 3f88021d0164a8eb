/** What a slice adds to the training set for the school's chat model. */
import type { Database } from "#engines/store/port.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";

export interface ApprovedAnswer {
  /** Markdown, like `answer`. Names are removed later. */
  readonly question: string;
  readonly answer: string;
  /** The students whose words these are. Each must allow it. */
  readonly studentIds: readonly string[];
}

/**
 * The answers of a course that an instructor wrote or approved. A model can repeat what it was trained on, so list only
 * what every student of the course may read.
 */
export const approvedAnswers =
  contributionPoint<(database: Database, courseId: string) => Promise<readonly ApprovedAnswer[]>>();
