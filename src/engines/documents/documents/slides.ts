/** PowerPoint presentations: the text of each slide, in order. Speaker notes are private and left out. */

import type { Viewer } from "#shared/html/legibility.ts";
import { listItem } from "#shared/html/list-labels.ts";
import { type Box, overlaps } from "../visible/pdf-paths.ts";
import { cleaned, element, imageTypeOf, imageWriter, tableCell } from "./html.ts";
import { embeddedNote, noteAt, type ObjectNotes, objectNotes } from "./objects.ts";
import type { DocumentParts } from "./parts.ts";
import type { ReadFormat } from "./read-document.ts";
import { inSlideOrder } from "./slide-order.ts";
import { colorIn, type Shape, type SlideParts, shapesOf } from "./slide-shapes.ts";
import { paragraphsIn, type SlideParagraph } from "./slide-text.ts";
import {
  allIn,
  attributeOf,
  childOf,
  childrenOf,
  descend,
  nameOf,
  relationsOf,
  relationsPart,
  rootOf,
  textIn,
  withoutAlternatives,
  type Xml,
} from "./xml.ts";

const presentationPart = "ppt/presentation.xml";
/** Numbers, dates and footers are on every slide. */
const runningRoles = ["sldNum", "dt", "ftr", "hdr"];

export const readSlides: ReadFormat = async ({ parts, viewer }) => {
  const presentation = rootOf(await parts.text(presentationPart));
  if (presentation === null) throw new Error(`there is no ${presentationPart}`);
  const names = await relationsIn(parts, presentationPart);
  const { cx, cy } = childOf(presentation, "sldSz")?.attribs ?? {};
  const area: Box = [0, 0, Number(cx) || Infinity, Number(cy) || Infinity];
  const templatesOf = templateReader(parts);
  const write = imageWriter();
  let html = "";
  let number = 0;
  // A presentation's sections list the slides a second time, but without `r:id`, so those entries match no slide.
  for (const { attribs } of allIn(presentation, "sldId")) {
    const name = names.get(attribs["r:id"] ?? "") ?? "";
    const slide = rootOf(await parts.text(name));
    if (slide === null) continue;
    number++;
    if (["0", "false"].includes(slide.attribs.show ?? "")) {
      viewer.hidden.push(textIn(slide));
      continue;
    }
    withoutAlternatives(slide);
    const relations = await relationsIn(parts, name);
    const notes = await objectNotes(slide, relations, parts);
    const { templates, theme } = await templatesOf(relations);
    const design: SlideParts = { pages: [slide, ...templates], theme };
    html += await slideOf({ design, area, number, parts, relations, notes, write, viewer });
  }
  return { html: cleaned(html), isCut: false };
};

interface Slide {
  readonly design: SlideParts;
  readonly area: Box;
  readonly number: number;
  readonly parts: DocumentParts;
  readonly relations: ReadonlyMap<string, string>;
  readonly notes: ObjectNotes;
  readonly write: ReturnType<typeof imageWriter>;
  readonly viewer: Viewer;
}

/** Returns a function that finds a slide's layout, master and theme. Slides share them, so each is parsed once. */
function templateReader(parts: DocumentParts) {
  const known = new Map<string, { root: Xml | null; relations: ReadonlyMap<string, string> }>();
  async function partIn(folder: string, relations: ReadonlyMap<string, string>) {
    const name = [...relations.values()].find((each) => each.includes(`/${folder}/`)) ?? "";
    const part = known.get(name) ?? {
      root: rootOf(await parts.text(name)),
      relations: await relationsIn(parts, name),
    };
    known.set(name, part);
    return part;
  }
  return async (relations: ReadonlyMap<string, string>) => {
    const layout = await partIn("slideLayouts", relations);
    const master = await partIn("slideMasters", layout.relations);
    const theme = await partIn("theme", master.relations);
    return { templates: [layout.root, master.root].filter((each) => each !== null), theme: theme.root };
  };
}

async function slideOf(of: Slide): Promise<string> {
  let title = "";
  const contents: { box: Box | null; html: string }[] = [];
  for (const shape of shapesOf(of.design)) {
    const { node, role, box } = shape;
    if (shape.isHidden || (box !== null && !overlaps(box, of.area))) of.viewer.hidden.push(textIn(node));
    else if (title === "" && nameOf(node) === "sp" && (role === "title" || role === "ctrTitle"))
      title = paragraphsOf(node, shape, of).map(withLabel).join(" ");
    else if (!runningRoles.includes(role)) contents.push({ box, html: await shapeOf(shape, of) });
  }
  const paragraphs = allIn(of.design.pages[0], "pPr");
  const isRightToLeft =
    paragraphs.filter(({ attribs }) => attribs.rtl === "1").length > paragraphs.length / 2;
  const body = inSlideOrder(
    contents.filter(({ html }) => html !== ""),
    isRightToLeft,
  );
  return `<h2>${`${of.number}. ${title}`.trim()}</h2>${body.map(({ html }) => html).join("")}`;
}

function paragraphsOf(node: Xml, shape: Shape, { design, viewer }: Slide): SlideParagraph[] {
  return paragraphsIn(node, { shape, parts: design, viewer });
}

const withLabel = ({ label, html }: SlideParagraph) => `${label} ${html}`.trim();

async function shapeOf(shape: Shape, of: Slide): Promise<string> {
  if (nameOf(shape.node) === "pic") return pictureOf(shape.node, of);
  if (nameOf(shape.node) === "graphicFrame") return frameOf(shape, of);
  const paragraphs = paragraphsOf(shape.node, shape, of);
  if (paragraphs.every(({ isCode, html }) => isCode && !html.includes("<math")))
    return element("pre", paragraphs.map(({ html }) => html).join("\n"));
  // Several paragraphs in one shape are bullet points.
  if (paragraphs.length > 1)
    return element("ul", paragraphs.map(({ label, html }) => listItem(label, html)).join(""));
  return element("p", paragraphs.map(withLabel).join(""));
}

function imageIn(shape: Xml, { relations }: Slide): string {
  return relations.get(attributeOf(allIn(shape, "blip")[0] ?? shape, "embed")) ?? "";
}

async function pictureOf(shape: Xml, of: Slide): Promise<string> {
  const name = imageIn(shape, of);
  const bytes = await of.parts.bytes(name);
  const alt = allIn(shape, "cNvPr")[0]?.attribs.descr ?? "";
  return element("p", of.write(bytes && { mediaType: imageTypeOf(name), bytes }, alt));
}

/** A table, a chart, a diagram, or a file of another program. */
async function frameOf(shape: Shape, of: Slide): Promise<string> {
  const file = allIn(shape.node, "oleObj")[0];
  if (file !== undefined) {
    const note = embeddedNote(attributeOf(file, "progId"), imageIn(file, of));
    return note === null ? pictureOf(file, of) : element("p", note);
  }
  const notes = allIn(shape.node, "graphicData")
    .flatMap((data) => childrenOf(data))
    .map((each) => element("p", noteAt(each, of.notes) ?? ""));
  return [...allIn(shape.node, "tbl").map((table) => tableOf(table, shape, of)), ...notes].join("");
}

function tableOf(table: Xml, shape: Shape, of: Slide): string {
  const rows = childrenOf(table, "tr").map((row) => {
    const cells = childrenOf(row, "tc")
      // These are covered by a merged cell.
      .filter(
        ({ attribs }) => ![attribs.hMerge, attribs.vMerge].some((each) => each === "1" || each === "true"),
      )
      .map((cell) => {
        const background = colorIn(descend(cell, "tcPr", "solidFill"), of.design);
        return tableCell(
          paragraphsOf(cell, { ...shape, background }, of)
            .map(withLabel)
            .join("<br />"),
          {
            columns: Number(cell.attribs.gridSpan),
            rows: Number(cell.attribs.rowSpan),
          },
        );
      });
    return `<tr>${cells.join("")}</tr>`;
  });
  return element("table", rows.join(""));
}

async function relationsIn(parts: DocumentParts, name: string): Promise<ReadonlyMap<string, string>> {
  return relationsOf(rootOf(await parts.text(relationsPart(name))), name);
}
