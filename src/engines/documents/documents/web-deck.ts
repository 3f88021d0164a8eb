/** Slides as a web page: reveal.js, remark, Marp, Slidy and the programs that write those, such as Quarto and xaringan. */
import { selectAll } from "css-select";
import { DomUtils } from "htmlparser2";
import { marked } from "marked";
import { type Page, type ParsedElement, parsePage } from "../../html/parse.ts";

type Node = Page["children"][number];

const slideSelector = ".reveal .slides section, [data-marpit-svg] section, div.slide, slide";
/** Fewer are more likely a carousel on an ordinary page. */
const slidesMin = 3;
const heading = /^h[1-6]$/;

/**
 * Gives each slide its title as its only heading, and drops speaker notes. Slides in Markdown are converted first, as
 * their program would in the browser. Returns whether the page is a deck.
 */
export function arrangeSlides(page: Page): boolean {
  for (const source of select("textarea#source", page))
    replace(source, slidesOf(DomUtils.textContent(source), /^---$/m, /^\?\?\?$/m));
  for (const section of select("section[data-markdown]", page))
    replace(section, slidesOf(DomUtils.textContent(section), /^\s*---$/m, /^\s*notes?:/im));
  // reveal.js groups slides in sections too.
  const slides = select(slideSelector, page).filter((slide) => select(slideSelector, slide).length === 0);
  const characters = (nodes: Node[]) => DomUtils.innerText(nodes).replaceAll(/\s/g, "").length;
  if (slides.length < slidesMin || characters(slides) < characters(page.children) / 2) return false;
  // Its style sheets hide all slides, until its script shows one.
  for (const unseen of select("style, .notes, div.note, [data-visibility=hidden]", page))
    DomUtils.removeElement(unseen);
  for (const [at, slide] of slides.entries()) {
    const [title, ...others] = DomUtils.findAll(({ name }) => heading.test(name), slide.children);
    for (const other of others) other.name = "p";
    if (title !== undefined) title.name = "h2";
    const [numbered] = parsePage(`<h2>${at + 1}.</h2>`).children;
    DomUtils.prependChild(slide, title ?? (numbered as Node));
  }
  return true;
}

const select = (selector: string, within: Page | ParsedElement) =>
  selectAll<Node, ParsedElement>(selector, within.children);

function replace(element: ParsedElement, html: string): void {
  for (const node of [...parsePage(html).children]) DomUtils.prepend(element, node);
  DomUtils.removeElement(element);
}

function slidesOf(markdown: string, separator: RegExp, notes: RegExp): string {
  // Authors indent the Markdown like the HTML around it.
  const indent = /^[ \t]*(?=\S)/m.exec(markdown)?.[0] ?? "";
  const slides = markdown.replaceAll("\r", "").replaceAll(`\n${indent}`, "\n").split(separator);
  return slides
    .map((slide) =>
      (slide.split(notes)[0] ?? "")
        .trim()
        // remark's properties, build steps and classes, as in `.pull-left[ … ]`.
        .replace(/^(?:[a-z-]{1,30}: .*(?:\n|$))+/, "")
        .replaceAll(/^--$|^\]+$|^(?:\.[\w-]{1,40}){1,5}\[/gm, ""),
    )
    .map((slide) => `<div class="slide">${marked.parse(slide, { async: false })}</div>`)
    .join("");
}
