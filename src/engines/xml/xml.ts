/**
 * XML that remembers what was read. Readers ask for what they understand, and `unread` names the rest, so an element or
 * attribute that no one thought of appears in the report.
 */
import { DOMParser, Element, ParseError, Text } from "@xmldom/xmldom";
import { depthMax, escaped, tag } from "./tags.ts";
import { excerpt, Unconvertible } from "./unconvertible.ts";

/** Whether an element or `@attribute` with this value changes nothing for students or instructors. */
export type IsHarmless = (name: string, value: string) => boolean;

export class Xml {
  /** Without its prefix. QTI 3 names are spelled as in QTI 2: `qti-item-body` is `itemBody`. */
  readonly name: string;
  readonly line: number;
  /** The folder where its addresses start, from `xml:base` here and further out. Empty, or with a slash at its end. */
  readonly base: string;
  readonly #attributes: ReadonlyMap<string, string>;
  readonly #content: readonly (Xml | string)[];
  readonly #readAttributes = new Set<string>();
  #state: "unread" | "opened" | "textRead" | "done" = "unread";

  constructor(element: Element, depth = 0, outerBase = "") {
    if (depth > depthMax) throw new Unconvertible(`The XML is nested more than ${depthMax} levels deep.`);
    const name = element.localName ?? "";
    const spelled = (typed: string) =>
      name.startsWith("qti-")
        ? typed.replace(/^qti-/, "").replaceAll(/-(\w)/g, (_, letter: string) => letter.toUpperCase())
        : typed;
    this.name = spelled(name);
    this.line = element.lineNumber ?? 0;
    this.base = outerBase + (element.getAttribute("xml:base") ?? "").replace(/[^/]$/, "$&/");
    this.#attributes = new Map(
      [...element.attributes]
        .filter((each) => !/^(xmlns|xsi:|xml:)/.test(each.name))
        .map((each) => [spelled(each.name), each.value]),
    );
    this.#content = [...element.childNodes].flatMap((node): (Xml | string)[] => {
      if (node instanceof Element) return [new Xml(node, depth + 1, this.base)];
      return node instanceof Text ? [node.data.replaceAll("\0", "\uFFFD")] : [];
    });
  }

  get #elements(): Xml[] {
    return this.#content.filter((node) => node instanceof Xml);
  }

  get #allText(): string {
    return this.#content.map((node) => (node instanceof Xml ? node.#allText : node)).join("");
  }

  #open(): Xml {
    if (this.#state === "unread") this.#state = "opened";
    return this;
  }

  attribute(name: string): string | undefined {
    this.#readAttributes.add(name);
    return this.#attributes.get(name);
  }

  /** The children with one of these names, or all. */
  children(...names: string[]): Xml[] {
    return this.#elements
      .filter(({ name }) => names.length === 0 || names.includes(name))
      .map((each) => each.#open());
  }

  child(name: string): Xml | undefined {
    const found = this.#elements.find((each) => each.name === name);
    return found === undefined ? undefined : found.#open();
  }

  /** The outermost elements with one of these names, at any depth. */
  all(...names: string[]): Xml[] {
    return this.#elements.flatMap((each) => {
      const found = names.includes(each.name) ? [each] : each.all(...names);
      if (found.length > 0) each.#open();
      return found;
    });
  }

  /** Its own text, without that of its children. */
  text(): string {
    if (this.#state !== "done") this.#state = "textRead";
    return this.#content
      .filter((node) => typeof node === "string")
      .join("")
      .trim();
  }

  /** The text of a child. Undefined if it's missing or empty. */
  value(name: string): string | undefined {
    return this.child(name)?.text() || undefined;
  }

  /** The content as HTML, whose converter reports its own losses. `replace` can handle an element instead. */
  html(replace: (element: Xml) => string | undefined = () => undefined): string {
    this.text();
    const htmlOf = (node: Xml) => {
      const replaced = replace(node.#open());
      if (replaced !== undefined) return replaced;
      const attributes = [...node.#attributes.keys()].map((name) => [name, node.attribute(name)]);
      const written = tag(node.name, Object.fromEntries(attributes), node.html(replace));
      return node.name === "br" ? "<br>" : written;
    };
    return this.#content.map((node) => (node instanceof Xml ? htmlOf(node) : escaped(node))).join("");
  }

  /** Counts all of it as read, because the report already says what happened to it. */
  dismiss(): void {
    this.#state = "done";
  }

  /** What no one has read, each with the start of its value. */
  unread(isHarmless: IsHarmless): string[] {
    if (this.#state === "done") return [];
    const described = (name: string, value: string) =>
      isHarmless(name, value) ? [] : [`${name.replace("@", "")}${value && ` (${excerpt(value, 40)})`}`];
    const attributes = [...this.#attributes].filter(
      ([name, value]) => value !== "" && !this.#readAttributes.has(name),
    );
    return [
      ...attributes.flatMap(([name, value]) => described(`@${name}`, value)),
      ...this.#content.flatMap((node) => {
        if (typeof node === "string")
          return this.#state === "textRead" || node.trim() === "" ? [] : described(this.name, node.trim());
        if (node.#state !== "unread") return node.unread(isHarmless);
        const value = node.#allText.trim();
        return value === "" && node.unread(isHarmless).length === 0 ? [] : described(node.name, value);
      }),
    ];
  }
}

/** The most elements in one file, because more wouldn't fit into the process's memory. 5,000 ordinary questions have about 200,000. */
const elementsMax = 250_000;

function requireFewElements(text: string): void {
  let count = 0;
  let isInText = false;
  for (const [found] of text.matchAll(/<!\[CDATA\[|\]\]>|<\w/g))
    if (found.length > 2) isInText = found !== "]]>";
    else if (!isInText && ++count > elementsMax)
      throw new Unconvertible("This XML file is too large. Export one category at a time.");
}

/** The root element. Entities are never expanded, and nothing is ever loaded. */
export function parseXml(text: string): Xml {
  requireFewElements(text);
  let problem = "";
  const parser = new DOMParser({
    onError(level, message) {
      if (level === "warning") return;
      problem ||= message;
      throw new Unconvertible(message);
    },
  });
  try {
    // As XHTML, because many files use `&nbsp;` without declaring it.
    const { documentElement } = parser.parseFromString(text.trimStart(), "application/xhtml+xml");
    if (documentElement === null) throw new Unconvertible("The XML is empty.");
    return new Xml(documentElement);
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    if (problem.includes("entity") && text.includes("<!ENTITY"))
      throw new Unconvertible(
        "The XML defines its own entities, which isn't safe to read. Export it again without them.",
      );
    throw new Unconvertible(
      `The XML is damaged near line ${error.locator?.lineNumber ?? 1}: ${excerpt(problem, 120)}. Export it again.`,
    );
  }
}
