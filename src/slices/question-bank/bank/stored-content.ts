/**
 * An item's content as JSON. In Lyceum 0.2, options were Markdown, and imports stored `$5` as `\$5`. Now a backslash
 * is just a backslash, so content that has one in an option says which rule it was written under.
 */
import { markdownToShortText } from "#base/short-text.ts";
import type { ItemContent } from "../item/content.ts";

type Stored = ItemContent & { readonly hasShortTexts?: true };

const hasBackslash = ({ text }: { readonly text: string }) => text.includes("\\");
const isAmbiguous = ({ options, prompts, gaps }: ItemContent) =>
  options.some(hasBackslash) ||
  prompts.some(hasBackslash) ||
  gaps.some((gap) => gap.options.some(hasBackslash));

/** The value of a `content` column. */
export function serializeContent(content: ItemContent): string {
  return JSON.stringify(isAmbiguous(content) ? { ...content, hasShortTexts: true } : content);
}

/** The content of a row, with options that read as they did when they were stored. */
export function parseContent(json: string): ItemContent {
  const { hasShortTexts, ...content }: Stored = JSON.parse(json);
  if (hasShortTexts || !isAmbiguous(content)) return content;
  const converted = <Part extends { text: string }>(parts: readonly Part[]) =>
    parts.map((part) => (hasBackslash(part) ? { ...part, text: markdownToShortText(part.text) } : part));
  return {
    ...content,
    options: converted(content.options),
    prompts: converted(content.prompts),
    gaps: content.gaps.map((gap) => ({ ...gap, options: converted(gap.options) })),
  };
}
