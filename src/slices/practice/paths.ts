/** The pages of practice in the web app. */

/** The page that starts a round. */
export function roundPath(
  courseId: string,
  wish: { readonly kind?: "placement"; readonly skill?: string } = {},
): string {
  const query = new URLSearchParams(wish);
  return `/courses/${courseId}/practice/start${query.size === 0 ? "" : `?${query}`}`;
}

export const cardsPath = (courseId: string): string => `/courses/${courseId}/practice/cards`;
