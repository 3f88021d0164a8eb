/** What the slice's JSON columns hold, where the API has no schema for it. */
import { z } from "zod";

/** What is needed to recognize a question again. */
export const Asked = z.object({
  /** Markdown. A gap text has `gapMark`. */
  text: z.string(),
  /** A short text, like the distractors. */
  key: z.string(),
  /** The words of the passage that support the key. */
  quote: z.string(),
});
export type Asked = z.output<typeof Asked>;
