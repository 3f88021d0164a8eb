/** Texts and categories as both GIFT and Moodle XML have them. */
import { marked } from "marked";
import { fromHtml, fromPlain, looksLikeHtml, plainFromHtml } from "../markup/from-html.ts";
import {
  imagePattern,
  mathJaxOf,
  outsideCode,
  ownTexPattern,
  texOf,
  unescapeMarkdown,
} from "../markup/markdown.ts";
import type { Reading } from "../reading.ts";

/** Markdown for a text in one of Moodle's formats. Its default format is text that may contain HTML. */
export function fromMoodle(text: string, format: string, reading: Reading): string {
  if (format === "html") return fromHtml(text, reading);
  if (format === "markdown") return fromMarkdown(text, reading);
  // Only in plain text does Moodle show indentation.
  if (format.startsWith("plain"))
    return fromPlain(
      text.replaceAll(/^ +(?=\S)/gm, ({ length }) => reading.keep("\u00a0".repeat(length))),
      reading,
    );
  if (!looksLikeHtml(text)) return fromPlain(text, reading);
  return fromHtml(text.trim().replaceAll(/(?<!>)\n(?![ \t]*<)/g, "<br>"), reading);
}

function fromMarkdown(text: string, reading: Reading): string {
  let hasHtml = false;
  const decoded = (prose: string) => prose.replaceAll("&lt;", "<").replaceAll("&amp;", "&");
  const markdown = outsideCode(text, (prose) => {
    hasHtml ||= looksLikeHtml(prose.replaceAll(/&(lt|amp);/g, ""));
    return prose
      .replaceAll(/\\\\\((?:(?!\\\\\().)+?\\\\\)|\\\\\[(?:(?!\\\\\[).)+?\\\\\]/gs, (typed) =>
        reading.formula(texOf(decoded(unescapeMarkdown(typed)))),
      )
      .replaceAll(imagePattern, (_, alt: string, address: string) => reading.image(address, decoded(alt)));
  });
  return hasHtml
    ? fromHtml(marked.parse(markdown, { async: false }), reading)
    : reading.restore(outsideCode(markdown, decoded)).trim();
}

/** Markdown for Moodle, which reads HTML in it, and only looks for formulas after it has removed backslashes. */
export function toMoodle(markdown: string, imageOf: (imageId: string, alt: string) => string): string {
  return outsideCode(markdown, (prose) =>
    prose
      .replaceAll(new RegExp(`(${ownTexPattern.source})|\\\\.`, "g"), (typed, formula?: string) => {
        // Moodle would show the backslash before these.
        if (formula === undefined) return typed.replace(/^\\(?=[$=~<])/, "");
        return mathJaxOf(texOf(formula)).replaceAll(/\{\{[^{}]*\}\}|[\\*_]/g, (sign) =>
          sign.length > 1 ? sign : `\\${sign}`,
        );
      })
      .replaceAll(/&(?=#?\w+;)/g, "&amp;")
      .replaceAll(/<(?!https?:)(?=[a-z/!?])/gi, "&lt;")
      .replaceAll(imagePattern, (typed, alt: string, address: string) =>
        address.startsWith("image:") ? imageOf(address.slice(6), alt) : typed,
      ),
  );
}

/** The names in `$course$/top/Cells/In//out`. Two slashes are one in a name. */
export function categoryOf(path: string): string[] {
  const names = path
    .trim()
    .replace(/^(\$\w+\$(\/|$))?(top(\/|$))?/, "")
    .split(/(?<!\/)\/(?!\/)/);
  return names.map((name) => plainFromHtml(name.replaceAll("//", "/")).trim()).filter(Boolean);
}

export const pathOf = (category: readonly string[]): string =>
  category.map((name) => name.replaceAll("/", "//")).join("/");
