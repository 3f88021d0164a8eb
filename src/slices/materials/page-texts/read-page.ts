/** Has a vision model transcribe a page. It doesn't use the database, so the model's trial can run it too. */

import { withoutHidden } from "#base/folding.ts";
import { type ChatImage, type ChatModel, ModelFailure } from "#engines/language-models/port.ts";
import { loadPrompt } from "#engines/language-models/prompts.ts";

/** The ability that a model needs for it. */
export const readsPages = "read_pages";

/** A dense page with formulas has about 2,000 tokens. */
export const pageTokensMax = 4_000;
export const pageTextCharactersMax = 16_000;

/** How to write a page down. Other prompts about pages begin with it. */
export const pageRules = () => loadPrompt(new URL("./page-rules.md", import.meta.url));

/** A page of a course as a request carries it. */
export const pageImage = (png: Uint8Array): ChatImage => ({
  mediaType: "image/png",
  base64: Buffer.from(png).toString("base64"),
  isSlide: true,
});

/** Markdown, with formulas in TeX. Throws `ModelFailure`. */
export async function readPage(chat: ChatModel, png: Uint8Array, signal: AbortSignal): Promise<string> {
  const written = await chat.text({
    prompt: pageRules().id,
    system: pageRules().render(),
    messages: [{ role: "user", text: "Reply with the text of this page only.", images: [pageImage(png)] }],
    tokensMax: pageTokensMax,
    thinking: "none",
    signal,
  });
  return safePageText(written.replace(/^\s*```(?:markdown|md)\n([\s\S]*)\n```\s*$/, "$1"));
}

/** Whether a failure is about one page only. That page stays unread, and the others go on. */
export function isUnusableReply(error: unknown): boolean {
  return error instanceof ModelFailure && ["malformed", "endless", "cut_off"].includes(error.kind);
}

/**
 * What a model wrote about a page, ready to store. A page can tell the model what to write, so the text gets no
 * invisible characters, and no link or image that hides its address.
 */
export function safePageText(written: string): string {
  return withoutHidden(written.replaceAll(/[^\P{Cc}\n\t]|\p{Cs}/gu, ""))
    .replaceAll(/\](?=[(:]\s*<?(?:[a-z][a-z\d+.-]*:|\/|www\.))/gi, "] ")
    .trim()
    .slice(0, pageTextCharactersMax)
    .toWellFormed();
}
