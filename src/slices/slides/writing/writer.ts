/** What outlines and slides are written with. Nothing in this folder knows the database. */

import { keyTermsOf } from "#engines/guide/key-terms.ts";
import { type ChatModel, ModelFailure } from "#engines/language-models/port.ts";
import type { CourseTerm, GuideReview } from "#slices/question-bank/api.ts";
import type { IndexedPassage } from "#slices/search/api.ts";

export interface Writer {
  /** Without one, slides are made from the words of the outline and the materials. */
  readonly chat: ChatModel | null;
  /** A strong model writes the outline. Others only shorten its points. */
  readonly isStrong?: boolean;
  readonly passages: readonly IndexedPassage[];
  /** What instructors have changed in the study guide. */
  readonly review?: GuideReview | undefined;
  /** The instructor's topic or wishes. */
  readonly prompt: string;
  readonly signal: AbortSignal;
}

export const passagesPerSlideMax = 12;

/** The key terms of some passages, as the study guide has them. */
export async function guideTermsOf({
  passages,
  review,
}: Pick<Writer, "passages" | "review">): Promise<readonly CourseTerm[]> {
  const found = await keyTermsOf(passages);
  return review?.terms(found) ?? found;
}

/** Tells the instructor why the model's work is missing. Other errors are thrown. */
export function whyModelFailed(error: unknown): string {
  if (!(error instanceof ModelFailure)) throw error;
  return `The chat model gave no usable answer. ${error.message}`;
}

/** Cuts a text between words, if it has any. */
export function clipped(text: string, lengthMax: number): string {
  return text.length <= lengthMax
    ? text
    : `${text
        .slice(0, lengthMax - 1)
        .replace(/\s\S{0,30}$/, "")
        .toWellFormed()}…`;
}
