/** Slides as a web page: reveal.js, remark, Marp, Slidy and the programs that write those, such as Quarto and xaringan. */
import { is, selectAll } from "css-select";
import { DomUtils } from "htmlparser2";
import { marked } from "marked";
import { cascade } from "../../html/css-cascade.ts";
import { type Page, type ParsedElement, parsePage } from "../../html/parse.ts";

type Node = Page["children"][number];

/** Marp's sections without an id are backgrounds. */
const slideSelector = ".reveal .slides section, [data-marpit-svg] section[id], div.slide, slide";
const notesSelector =
  ":is(.reveal, .slide, slide) :is(.notes, div.note, div.handout, [data-visibility=hidden]), .bespoke-marp-note";
const frameSelector = "[data-marpit-svg] section > :is(header, footer), .bespoke-marp-osc, div.background";
/** A page with fewer slides is more likely an ordinary page with a carousel. */
const slidesMin = 3;

/**
 * Gives each slide its title as its only heading, and drops notes and footers. Slides in Markdown are converted first, as
 * their program would in the browser. Returns whether the page is a deck.
 */
export function arrangeSlides(page: Page): boolean {
  select(notesSelector, page).forEach(DomUtils.removeElement);
  for (const source of select("textarea#source", page))
    replace(source, slidesOf(DomUtils.textContent(source), /^---$/m, /^\?\?\?\s*$/m));
  for (const section of select("section[data-markdown]", page)) {
    const notes = new RegExp(section.attribs["data-separator-notes"] || "^\\s*notes?:", "im");
    replace(section, slidesOf(DomUtils.textContent(section), /^\s*---$/m, notes));
  }
  if (select("script[src*=slidy]", page).length > 0) select("body > h1", page).forEach(wrapAsSlide);
  // reveal.js groups slides in sections too.
  const slides = select(slideSelector, page).filter((slide) => select(slideSelector, slide).length === 0);
  const characters = (nodes: Node[]) => DomUtils.innerText(nodes).replaceAll(/\s/g, "").length;
  const isMostOfPage = slides.length >= slidesMin && characters(slides) >= characters(page.children) / 2;
  if (!isMostOfPage && select("[data-marpit-svg]", page).length === 0) return false;
  // A deck's style sheets hide all slides until its script shows one, so they're removed. Elements that they hide inside a slide
  // are removed too.
  const styles = cascade(page, []);
  const inSlides = slides.flatMap((slide) => select("*", slide));
  const hidden = inSlides.filter((each) => styles.get(each)?.display === "none");
  [...hidden, ...select(`style, ${notesSelector}, ${frameSelector}`, page)].forEach(DomUtils.removeElement);
  // Marp scales each slide by putting it in a drawing.
  for (const frame of select("[data-marpit-svg], [data-marpit-svg] > *", page)) frame.name = "div";
  for (const [at, slide] of slides.entries()) {
    const [title, ...others] = select("h1, h2, h3, h4, h5, h6", slide);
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

/** In Slidy, a heading outside of a slide starts one. */
function wrapAsSlide(title: ParsedElement): void {
  const slide = parsePage('<div class="slide"></div>').children[0] as ParsedElement;
  DomUtils.prepend(title, slide);
  const isEnd = (node: Node) => node !== title && "attribs" in node && is(node, "h1, div.slide");
  while (slide.next !== null && !isEnd(slide.next)) DomUtils.appendChild(slide, slide.next);
}

function slidesOf(markdown: string, separator: RegExp, notes: RegExp): string {
  // Authors indent the Markdown like the HTML around it.
  const indent = /^[ \t]*(?=\S)/m.exec(markdown)?.[0] ?? "";
  const slides = markdown.replaceAll("\r", "").replaceAll(`\n${indent}`, "\n").split(separator);
  return slides
    .filter((slide) => !/^exclude: *true\s*$|<!-- *\.slide:.*data-visibility=.hidden/m.test(slide))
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
