/** Sheets for tests, without reading a file. */
import type { Strip } from "#engines/documents/cutting/strips.ts";
import { proposeMarks } from "./find-marks.ts";
import { Mark, type SheetFiles } from "./marks.ts";

export type Line = string | Partial<Strip>;

export const filesOf = (problems: Strip[], solutions: Strip[] = []): SheetFiles => ({
  problems: { strips: problems, pages: [], figures: [] },
  solutions: { strips: solutions, pages: [], figures: [] },
});

/** Each line is 20 points high. */
export function pdfFiles(problems: readonly Line[], solutions: readonly Line[] = []): SheetFiles {
  function stripOf(line: Line, at: number): Strip {
    const fields = typeof line === "string" ? { text: line } : line;
    const { text = "" } = fields;
    const area = { page: 1, left: 0, right: 500, top: 20 * at, bottom: 20 * at + 20 };
    const look = { style: "plain", indent: 60, size: 10, hue: 0, drawing: 0 } as const;
    return { text, prose: text, markdown: "", area, baseline: area.top + 14, ...look, ...fields };
  }
  return filesOf(problems.map(stripOf), solutions.map(stripOf));
}

/** "1 a b =a" is problem 1 with two parts, and the solution to part a. */
export function outlineText(marks: readonly Mark[]): string {
  const labelOf = (id: number) => marks.find(({ markId }) => markId === id)?.label;
  return marks
    .filter(({ kind }) => kind !== "skip")
    .map(({ kind, label, solves }) => (kind === "solution" ? `=${labelOf(solves)}` : label))
    .join(" ");
}

/**
 * Adds the instructor's mark at a line, given by its index or its beginning, and takes the proposal. A solution belongs to what is
 * above it, unless `fields` say otherwise.
 */
export function teach(
  files: SheetFiles,
  marks: readonly Mark[],
  line: number | string,
  fields: Partial<Mark>,
): Mark[] {
  const { file = "problems" } = fields;
  const at =
    typeof line === "number" ? line : files[file].strips.findIndex(({ text }) => text.startsWith(line));
  const solves = fields.kind === "solution" ? marks.findLast((mark) => mark.at < at)?.markId : 0;
  const example = Mark.parse({ markId: 100 + marks.length, file, at, kind: "problem", solves, ...fields });
  return proposeMarks(files, { marks: [...marks, example], example });
}
