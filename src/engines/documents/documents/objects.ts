/** Charts, diagrams and embedded files. A page can't draw them, so they appear as a note with their text. */
import { escaped } from "#shared/html/tree.ts";
import { isShownImage } from "./html.ts";
import type { DocumentParts } from "./parts.ts";
import { allIn, attributeOf, nameOf, rootOf, textIn, type Xml } from "./xml.ts";

const textsMax = 40;

/** The note for something that only the file can show, as HTML. */
export function noteOf(
  what: "formula" | "chart" | "diagram" | "embedded file" | "output",
  texts: readonly string[] = [],
): string {
  const said = [...new Set(texts.map((text) => text.replaceAll(/\s+/g, " ").trim()))].filter(
    (text) => text !== "",
  );
  return escaped(`[${what}: see the file] ${said.slice(0, textsMax).join(" · ")}`.trim());
}

/** The notes of a part's charts and diagrams, by the ids of their relations. */
export type ObjectNotes = ReadonlyMap<string, string>;

/** Reads the charts and diagrams that `root` refers to through `relations`. */
export async function objectNotes(
  root: Xml,
  relations: ReadonlyMap<string, string>,
  parts: DocumentParts,
): Promise<ObjectNotes> {
  const notes = new Map<string, string>();
  for (const node of [...allIn(root, "chart"), ...allIn(root, "relIds")]) {
    const id = idOf(node);
    const object = rootOf(await parts.text(relations.get(id) ?? ""));
    notes.set(
      id,
      nameOf(node) === "chart"
        ? noteOf("chart", chartTexts(object))
        : noteOf("diagram", diagramTexts(object)),
    );
  }
  return notes;
}

/** The note of a chart or diagram, or null for any other element. */
export function noteAt(node: Xml, notes: ObjectNotes): string | null {
  return ["chart", "relIds"].includes(nameOf(node)) ? (notes.get(idOf(node)) ?? null) : null;
}

/**
 * An embedded file of another program: an equation from older versions, its preview if browsers can show it, or a note.
 */
export function embeddedNote(program: string, preview: string): string | null {
  if (/^(Equation|MathType)/i.test(program)) return noteOf("formula");
  return isShownImage(preview) ? null : noteOf("embedded file");
}

function idOf(node: Xml): string {
  return attributeOf(node, nameOf(node) === "chart" ? "id" : "dm");
}

/** Its titles, then the names of its series and categories. */
function chartTexts(chart: Xml | null): string[] {
  if (chart === null) return [];
  const labels = [...allIn(chart, "tx"), ...allIn(chart, "cat")].flatMap((each) => allIn(each, "strCache"));
  return [
    ...allIn(chart, "title").map((title) => allIn(title, "t").map(textIn).join("")),
    ...labels.flatMap((each) => allIn(each, "v").map(textIn)),
  ];
}

function diagramTexts(diagram: Xml | null): string[] {
  if (diagram === null) return [];
  return allIn(diagram, "pt").map((point) =>
    allIn(point, "p")
      .map((paragraph) => allIn(paragraph, "t").map(textIn).join(""))
      .join(" "),
  );
}
