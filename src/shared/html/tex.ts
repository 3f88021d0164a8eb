/** Writes MathML as TeX, which quotations can show and language models can read. */
import { type HtmlNode, isBlank, isElement, textOf } from "./tree.ts";

const group = (tex = "") => (tex.length === 1 ? tex : `{${tex}}`);
const withBoth = ([base, below, above]: readonly string[]) =>
  `${group(base)}_${group(below)}^${group(above)}`;

const layouts: Readonly<Record<string, (parts: readonly string[]) => string>> = {
  mfrac: ([top, bottom]) => `\\frac{${top ?? ""}}{${bottom ?? ""}}`,
  msqrt: (parts) => `\\sqrt{${parts.join("")}}`,
  mroot: ([base, degree]) => `\\sqrt[${degree ?? ""}]{${base ?? ""}}`,
  msub: ([base, below]) => `${group(base)}_${group(below)}`,
  msup: ([base, above]) => `${group(base)}^${group(above)}`,
  msubsup: withBoth,
  munderover: withBoth,
  munder: ([base, below]) => `\\underset{${below ?? ""}}{${base ?? ""}}`,
  mover: ([base, above]) => `\\overset{${above ?? ""}}{${base ?? ""}}`,
  mmultiscripts: ([base, ...scripts]) => withBoth(["", ...scripts.slice(-2)]) + group(base),
  mtable: (rows) => `\\begin{matrix}${rows.join("\\\\")}\\end{matrix}`,
  semantics: ([shown = ""]) => shown,
  mphantom: () => "",
  mspace: () => "\\,",
  mtr: (cells) => cells.join("&"),
};

export function texOf(element: HtmlNode): string {
  if (!isElement(element)) return element.trim();
  if (/^m([inos]|text)$/.test(element.name)) {
    const text = textOf([element]).replace(/[$`\u2061-\u2064]/g, "");
    const safe = text
      .replaceAll("\\", "∖")
      .replaceAll("^", "ˆ")
      .replace(/[{}%&#_]/g, "\\$&");
    return element.name === "mtext" || /\p{L}{2}/u.test(text) ? `\\text{${safe}}` : safe;
  }
  const parts = element.children.filter((child) => !isBlank(child)).map(texOf);
  if (element.attribs.linethickness === "0") return `{${parts.join("\\atop ")}}`;
  return layouts[element.name]?.(parts) ?? parts.join("");
}
