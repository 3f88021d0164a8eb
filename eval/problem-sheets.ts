/**
 * Measures how sheets are cut into problems: `node eval/problem-sheets.ts FOLDER`. The folder has a `truth.json`, with
 * each sheet's `problems` and `solutions` files, and how each problem and solution begins. Our own were model-labelled.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { foldText } from "#base/folding.ts";
import { readStrips } from "#engines/documents/cutting/cut.ts";
import { withScannedText } from "#engines/documents/cutting/scanned-text.ts";
import { createDocumentReader } from "#engines/documents/document-reader.ts";
import { readingTypeOf } from "#engines/documents/port.ts";
import { contentOf, outlineOf } from "#shared/sheets/spans.ts";
import { proposeMarks } from "#slices/problems/marks/find-marks.ts";
import { spansIn } from "#slices/problems/marks/marks.ts";

const Labeled = z.object({
  label: z.string(),
  begins: z.string(),
  parts: z.int(),
  solutionBegins: z.string().nullable(),
});
const Truth = z.array(z.object({ problems: z.string(), solutions: z.string(), labels: z.array(Labeled) }));

const folder = process.argv[2] ?? "";
const documents = createDocumentReader();
const mediaTypes: Readonly<Record<string, string>> = { pdf: "application/pdf", docx: "application/zip" };

async function stripsOf(name: string) {
  const type = readingTypeOf(mediaTypes[name.split(".").at(-1) ?? ""] ?? "text/plain", name);
  const cutting = {
    documents,
    path: join(folder, name),
    signal: AbortSignal.timeout(120_000),
    onPicture: async () => {},
  };
  return withScannedText(cutting, await readStrips(cutting, type));
}

/** Formulas are read in different ways, so most of the phrase's words are enough. */
function has(text: string, phrase: string): boolean {
  const words = foldText(phrase).match(/\p{L}{3,}|\d+/gu) ?? [];
  const folded = foldText(text).replaceAll(/[^\p{L}\p{N}]/gu, "");
  return words.filter((word) => folded.includes(word)).length >= 0.75 * words.length;
}

const totals = { problems: 0, extra: 0, cut: 0, withParts: 0, solutions: 0, paired: 0 };
for (const sheet of Truth.parse(JSON.parse(readFileSync(join(folder, "truth.json"), "utf8")))) {
  const isApart = sheet.solutions !== sheet.problems;
  const problems = await stripsOf(sheet.problems);
  const none = { strips: [], pages: [], figures: [] };
  const files = { problems, solutions: isApart ? await stripsOf(sheet.solutions) : none };
  // In the order in which an instructor adds the files.
  const own = proposeMarks({ problems, solutions: none }, {});
  const spans = spansIn(proposeMarks(files, { marks: own, only: "solutions" }), files);
  const textOf = (some: typeof spans) =>
    some
      .flatMap((span) =>
        contentOf(files[span.file].strips, span).map(({ text, markdown }) => markdown || text),
      )
      .join(" ");
  const outline = outlineOf(spans);
  const notes: string[] = [];
  let next = 0;
  for (const { label, begins, parts, solutionBegins } of sheet.labels) {
    const at = outline.findIndex(
      ({ problem }, place) =>
        place >= next && problem.label.replace(/^\D+(?=\d)/, "") === label.replace(/^\D+(?=\d)/, ""),
    );
    const found = outline[at];
    next = Math.max(next, at + 1);
    const statement = found === undefined ? [] : [found.problem, ...found.parts];
    const solution = textOf(spans.filter(({ solves }) => statement.some(({ markId }) => markId === solves)));
    // A solution that is left in the problem is the worst mistake.
    const showsSolution = solutionBegins !== null && solution === "" && !isApart;
    const isCut = found !== undefined && has(textOf(statement), begins) && !showsSolution;
    const isPaired = solutionBegins !== null && solution !== "" && has(solution, solutionBegins);
    totals.problems++;
    totals.cut += Number(isCut);
    totals.withParts += Number(isCut && found.parts.length === parts);
    totals.solutions += Number(solutionBegins !== null);
    totals.paired += Number(isPaired);
    if (!isCut) notes.push(`${label} not cut`);
    else if (found.parts.length !== parts)
      notes.push(`${label} has ${found.parts.length} parts, not ${parts}`);
    if (solutionBegins !== null && !isPaired) notes.push(`${label} not paired`);
  }
  totals.extra += Math.max(0, outline.length - sheet.labels.length);
  console.log(
    `${sheet.problems}: ${outline.length} found, ${sheet.labels.length} expected. ${notes.join("; ")}`,
  );
}
console.log(totals);
