/**
 * Shows the text of an office document. Only the elements listed below are ever created, so safety doesn't depend on
 * the server's cleaning alone.
 */

import { createElement, Fragment, type ReactNode } from "react";
import { useContentLanguage } from "../../../shared/course/content-language.ts";
import { headingLevels } from "../../../shared/markdown/heading-levels.ts";
import "../../../shared/markdown/markdown.css";

const elements = new Set([
  ...["h1", "h2", "h3", "h4", "h5", "h6", "p", "br", "hr", "blockquote", "pre", "code"],
  ...["strong", "em", "u", "s", "sub", "sup", "a", "ul", "ol", "li", "img"],
  ...["table", "thead", "tbody", "tr", "th", "td"],
]);
/** Math elements, with the attributes that control how symbols are drawn. */
const mathElements = new Set([
  ...["math", "mrow", "mi", "mn", "mo", "mtext", "mfrac", "msqrt", "mroot"],
  ...["msub", "msup", "msubsup", "munder", "mover", "munderover", "mmultiscripts", "mprescripts"],
  ...["mtable", "mtr", "mtd"],
]);
const mathAttributes = ["display", "mathvariant", "stretchy", "movablelimits", "linethickness", "accent"];
/** Longer formulas can be wider than a phone, so they scroll. */
const shortFormulaMax = 24;
const shortCellMax = 16;
const ownId = /^document-[\w-]+$/;
const imageSource = /^data:image\/(png|jpeg|gif|webp);base64,/;
const address = /^(https?:|mailto:|#document-)/i;

/** Each heading gets an id, such as `heading=3` or `slide=3`, so that links can point to it. */
export function DocumentHtml({ html, isSlides }: { readonly html: string; readonly isSlides: boolean }) {
  const language = useContentLanguage();
  const { body } = new DOMParser().parseFromString(html, "text/html");
  const state = { isSlides, headings: 0, levelOf: headingLevels() };
  return createElement(
    "div",
    { className: "markdown prose document", ...language },
    ...childrenOf(body, state),
  );
}

interface State {
  readonly isSlides: boolean;
  headings: number;
  readonly levelOf: (level: number) => number;
}

function childrenOf(node: Node, state: State): ReactNode[] {
  return [...node.childNodes].map((child) => elementOf(child, state));
}

function elementOf(node: Node, state: State): ReactNode {
  if (node.nodeType === Node.TEXT_NODE) return node.nodeValue;
  if (!(node instanceof Element)) return null;
  const name = node.localName;
  if (mathElements.has(name)) return formulaOf(node, name, state);
  if (!elements.has(name)) return createElement(Fragment, null, ...childrenOf(node, state));
  if (name === "img") {
    const source = node.getAttribute("src") ?? "";
    const alt = node.getAttribute("alt") ?? "";
    return imageSource.test(source) ? <img className="markdown-image" src={source} alt={alt} /> : alt;
  }
  if (name === "br" || name === "hr") return createElement(name);
  const heading = /^h([1-6])$/.exec(name)?.[1];
  if (heading !== undefined) {
    // Hidden slides are left out, so the number comes from the title.
    const id =
      state.isSlides && name === "h2"
        ? `slide=${Number.parseInt(node.textContent ?? "", 10)}`
        : `heading=${++state.headings}`;
    const level = state.levelOf(Number(heading));
    return createElement(`h${level}`, { id, tabIndex: -1 }, ...childrenOf(node, state));
  }
  const inner = childrenOf(node, state);
  if (name === "table")
    return (
      <div className="table-frame" tabIndex={0}>
        {createElement("table", { className: "markdown-table" }, ...inner)}
      </div>
    );
  // An empty header cell, such as a table's corner, labels nothing, so it becomes a normal cell.
  if (name === "th" && node.textContent?.trim() === "")
    return createElement("td", attributesOf(node, name), ...inner);
  const label = name === "li" ? node.getAttribute("data-label") : null;
  // The list's own numbers, such as "b)" or "2.1".
  const style = label === null ? undefined : { listStyleType: JSON.stringify(`${label} `) };
  const dir = /^(p|[uo]l)$/.test(name) && node.parentElement?.localName !== "li" ? "auto" : undefined;
  return createElement(name, { ...attributesOf(node, name), style, dir }, ...inner);
}

function formulaOf(node: Element, name: string, state: State): ReactNode {
  const attributes = mathAttributes.flatMap((each) => {
    const value = node.getAttribute(each);
    return value === null ? [] : [[each, value]];
  });
  const formula = createElement(name, Object.fromEntries(attributes), ...childrenOf(node, state));
  const isBlock = node.getAttribute("display") === "block";
  if (name !== "math" || (!isBlock && (node.getAttribute("alttext") ?? "").length <= shortFormulaMax))
    return formula;
  return (
    <span className="formula" tabIndex={0}>
      {formula}
    </span>
  );
}

function attributesOf(node: Element, name: string): Record<string, string | number> {
  const id = node.getAttribute("id") ?? "";
  const attributes: Record<string, string | number> = ownId.test(id) ? { id, tabIndex: -1 } : {};
  // Don't wrap dates and numbers.
  if (/^t[dh]$/.test(name) && (node.textContent ?? "").length <= shortCellMax)
    attributes.className = "cell-short";
  const href = node.getAttribute("href") ?? "";
  if (name === "a" && address.test(href)) Object.assign(attributes, { href, rel: "noreferrer" });
  for (const [from, to] of [
    ["colspan", "colSpan"],
    ["rowspan", "rowSpan"],
    ["start", "start"],
  ] as const) {
    const count = Number(node.getAttribute(from));
    if (Number.isInteger(count) && count > 0 && count <= 1_000) attributes[to] = count;
  }
  return attributes;
}
