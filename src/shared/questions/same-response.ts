/** Whether an answer has changed, for the server and the page. */

/** What to compare of a response. Switching the app's language doesn't change an answer. */
export function withoutLanguage<Response extends { readonly language?: string | undefined }>(
  response: Response | null | undefined,
) {
  if (response === null || response === undefined) return null;
  const { language: _language, ...given } = response;
  return given;
}
