/**
 * Parts of a page that open with a click: `<details>`, accordions and tabs. Most are ordinary content, such as the answers
 * of an FAQ, so they are read. Solutions aren't, because their author wants students to try first.
 */
import { DomUtils } from "htmlparser2";
import type { Language } from "#base/languages.ts";
import type { Page } from "../inspector/documents/css-cascade.ts";
import type { Xml } from "../inspector/documents/xml.ts";

/** HTML has no mark for a solution, so only its label tells. */
const solutionWords: Readonly<Record<Language, string>> = {
  en: "solutions?|answers?",
  es: "solución|soluciones|respuestas?",
  de: "(?:muster)?lösung(?:en)?|antwort(?:en)?",
  fr: "solutions?|réponses?|corrigés?",
  ar: "الحل|حل|الحلول|الإجابة|الجواب",
};
const solutionPattern = new RegExp(
  `(?<!\\p{L})(?:${Object.values(solutionWords).join("|")})(?!\\p{L})`,
  "iu",
);
/** "Click here to see the solution" has six. */
const labelWordsMax = 6;
const opened = "display: block; visibility: visible; opacity: 1;";

/** Removes collapsed solutions but not their labels, and opens the other parts that a style sheet may collapse. */
export function openCollapsedParts(page: Page): void {
  const elements = DomUtils.findAll(() => true, page);
  const byId = new Map(elements.map((element) => [element.attribs.id, element]));
  for (const element of elements) {
    const { name, attribs, children } = element;
    if (name === "details" && !("open" in attribs)) {
      const label = children.find((child) => "attribs" in child && child.name === "summary");
      if (label && isSolutionLabel(DomUtils.textContent(label))) element.children = [label];
    }
    for (const part of controlledIds(element).flatMap((id) => byId.get(id) ?? [])) {
      if (!isSolutionLabel(DomUtils.textContent(element)))
        part.attribs.style = opened + (part.attribs.style ?? "");
      else if (attribs["aria-expanded"] === "false") part.children = [];
    }
  }
}

/** What a button or a tab opens, by ARIA or as Bootstrap marks it. */
function controlledIds({ attribs }: Xml): string[] {
  const toggles = "data-toggle" in attribs || "data-bs-toggle" in attribs || attribs.role === "tab";
  const target = attribs["data-bs-target"] ?? attribs["data-target"] ?? attribs.href ?? "";
  return attribs["aria-controls"]?.split(" ") ?? (toggles && target.startsWith("#") ? [target.slice(1)] : []);
}

/** A question, such as "What is a buffer solution?", belongs to an FAQ. */
function isSolutionLabel(label: string): boolean {
  const words = label.match(/\p{L}+/gu) ?? [];
  return words.length <= labelWordsMax && !/[?؟]/.test(label) && solutionPattern.test(label);
}
