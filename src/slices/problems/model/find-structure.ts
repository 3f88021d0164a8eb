/** Has a model propose the marks of a sheet from its text, with steps, hints and final answers. It knows no database. */

import { z } from "zod";
import { areasOf } from "#engines/documents/cutting/cut.ts";
import type { ChatModel } from "#engines/language-models/port.ts";
import { loadPrompt } from "#engines/language-models/prompts.ts";
import { tagged } from "#engines/language-models/untrusted.ts";
import { hasPhrase } from "#engines/text-analysis/wording.ts";
import { readResultKey } from "#shared/quantities/result-key.ts";
import { isBlank, overlap, reachesSolution } from "#shared/sheets/spans.ts";
import { safePageText } from "#slices/materials/api.ts";
import { addFigures } from "../marks/finishing.ts";
import { createMarker, type Marker } from "../marks/marker.ts";
import {
  answerLengthMax,
  FileRole,
  hintLengthMax,
  labelLengthMax,
  type Mark,
  marksMax,
  type Removed,
  type SheetFiles,
  type SheetText,
  spansIn,
} from "../marks/marks.ts";
import { partsMax, problemsMax } from "../schema.ts";

const Id = z.string().max(8);
const Asked = z.object({
  label: z.string().max(labelLengthMax),
  begins: Id,
  steps: z.array(Id).max(30),
  hint: z.string().max(hintLengthMax),
  answer: z.string().max(answerLengthMax),
});
type Asked = z.output<typeof Asked>;
const Reply = z.object({
  problems: z
    .array(Asked.extend({ parts: z.array(Asked).max(partsMax), figures: z.array(Id).max(10) }))
    .max(problemsMax),
  leftOut: z.array(Id).max(marksMax),
});

interface Sheet {
  readonly files: SheetFiles;
  readonly texts: readonly SheetText[];
  readonly marks: readonly Mark[];
  /** These aren't proposed again. */
  readonly removed: readonly Removed[];
  /** New marks get higher ids. */
  readonly lastId?: number;
}

/** The instructor's own marks stay. Null if the model found no problem. Throws `ModelFailure`. */
export async function findStructure(
  chat: ChatModel,
  sheet: Sheet,
  signal: AbortSignal,
): Promise<Mark[] | null> {
  const paragraphs = paragraphsOf(sheet);
  const prompt = loadPrompt(new URL("./find-structure.md", import.meta.url));
  const source = [...paragraphs].map(
    ([id, { isFigure, markdown }]) => `${id}${isFigure ? " (figure)" : ""}: ${markdown}`,
  );
  const { problems, leftOut } = await chat.object({
    prompt: prompt.id,
    system: prompt.render(),
    messages: [{ role: "user", text: tagged("source", source.join("\n\n")) }],
    schema: Reply,
    tokensMax: Math.min(16_000, 800 + 60 * paragraphs.size),
    thinking: "high",
    signal,
  });
  const marker = createMarker(sheet.marks, sheet.files, { removed: sheet.removed, lastId: sheet.lastId });
  const placed = { ...sheet, marker, paragraphs };
  const ids = problems.map((problem) => addProblem(problem, placed));
  if (ids.every((id) => id === 0)) return null;
  for (const { file, at } of leftOut.flatMap((id) => paragraphs.get(id) ?? []))
    if (!marker.marks().some((mark) => mark.file === file && mark.at === at))
      marker.add({ file, at, kind: "skip" });
  const lacking = new Set<number>();
  for (const [at, id] of ids.entries())
    for (const figure of problems[at]?.figures.flatMap((each) => paragraphs.get(each) ?? []) ?? []) {
      if (id === 0 || figure.file !== "problems") continue;
      // This comes after all solutions are marked, because students must not get one with a figure.
      const { mark, isSeparate } = figureMarkOf(figure, placed);
      if (reachesSolution(mark, spansIn(marker.marks(), sheet.files), sheet.files.problems.strips))
        lacking.add(id);
      else if (isSeparate) marker.add({ ...mark, solves: id });
    }
  addFigures(marker, sheet.files);
  return marker.marks().map((mark) => (lacking.has(mark.markId) ? { ...mark, lacksFigure: true } : mark));
}

/**
 * The sheet's paragraphs by id, such as P1 or S1. Lines that the model didn't transcribe, and files that aren't PDFs, use the
 * text that they already have.
 */
function paragraphsOf({ files, texts }: Sheet): Map<string, SheetText> {
  const all = FileRole.options.flatMap((file) => {
    const written = texts.filter((text) => text.file === file && text.markdown !== "");
    const others = files[file].strips.flatMap((strip, at) =>
      isBlank(strip) || strip.isRunningHead || written.some((text) => at >= text.at && at < text.end)
        ? []
        : { file, at, end: at + 1, isFigure: false, markdown: strip.markdown || strip.text || "[?]" },
    );
    const prefix = file === "problems" ? "P" : "S";
    return [...written, ...others]
      .sort((one, other) => one.at - other.at)
      .map((text, at) => [`${prefix}${at + 1}`, text] as const);
  });
  return new Map(all);
}

interface Placed extends Sheet {
  readonly marker: Marker;
  readonly paragraphs: ReadonlyMap<string, SheetText>;
}

/**
 * Adds the marks for a problem from the model's reply. Returns the id of its mark, or 0 if it doesn't begin in the file with the
 * problems.
 */
function addProblem(problem: z.output<typeof Reply>["problems"][number], placed: Placed): number {
  const { marker, paragraphs } = placed;
  const startOf = ({ begins }: Asked) => (begins.startsWith("P") ? paragraphs.get(begins)?.at : undefined);
  function add(kind: "problem" | "part", asked: Asked, hasAnswer: boolean): number {
    const at = startOf(asked);
    if (at === undefined) return 0;
    const answer = safePageText(asked.answer);
    const isKey = hasAnswer && asked.steps.length > 0 && readResultKey(answer).kind !== "unreadable";
    const givesAway = answer.length > 1 && hasPhrase(asked.hint, answer);
    const help = {
      hint: givesAway ? "" : safePageText(asked.hint).slice(0, hintLengthMax),
      proposedAnswer: isKey ? answer : "",
    };
    return marker.add({
      file: "problems",
      at,
      kind,
      label: safePageText(asked.label).replace(/^\(|[.):]$/g, ""),
      ...help,
    });
  }
  function addSteps({ steps }: Asked, solves: number): void {
    for (const { file, at } of new Set(steps.flatMap((id) => paragraphs.get(id) ?? [])))
      marker.add({ file, at, kind: "solution", solves });
  }
  // Parts that share a line can't be cut apart.
  const isDivided =
    problem.parts.length > 1 && new Set(problem.parts.map(startOf)).size === problem.parts.length;
  const problemId = add("problem", problem, problem.parts.length === 0);
  if (problemId === 0) return 0;
  addSteps(problem, problemId);
  for (const part of problem.parts) addSteps(part, (isDivided && add("part", part, true)) || problemId);
  return problemId;
}

/** `isSeparate` is false if text stands next to the figure and we can't tell where it ends. The mark then has its whole lines. */
function figureMarkOf(figure: SheetText, { paragraphs, files }: Placed) {
  const { file, at, end } = figure;
  const { strips, figures } = files[file];
  const [lines = null] = areasOf(strips.slice(at, end));
  const hasTextBeside = paragraphs
    .values()
    .some((text) => !text.isFigure && text.file === file && text.at < end && text.end > at);
  // A graph is often found in several pieces.
  const pieces = figures.filter((each) => lines !== null && overlap(each, lines));
  const sides = {
    left: Math.min(...pieces.map(({ left }) => left)),
    right: Math.max(...pieces.map(({ right }) => right)),
  };
  const isNarrow = lines !== null && hasTextBeside && pieces.length > 0;
  return {
    mark: { file, at, kind: "figure", area: isNarrow ? { ...lines, ...sides } : lines } as const,
    isSeparate: isNarrow || lines === null || !hasTextBeside,
  };
}
