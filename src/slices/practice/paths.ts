/** The pages of practice in the web app. */

/** The page that starts a round. */
export function roundPath(
  courseId: string,
  wish: { readonly kind?: "placement"; readonly skill?: string } = {},
): string {
  const query = new URLSearchParams(wish);
  return `/courses/${courseId}/practice/start${query.size === 0 ? "" : `?${query}`}`;
}

/** The page of the flashcards that are next, in the whole course or in one topic. */
export function cardsPath(courseId: string, skillId = ""): string {
  return `/courses/${courseId}/practice/cards${skillId === "" ? "" : `?skill=${skillId}`}`;
}

export const problemPath = (courseId: string, problemId: string): string =>
  `/courses/${courseId}/practice/problems/${problemId}`;
