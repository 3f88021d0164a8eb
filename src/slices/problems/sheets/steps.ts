/** Divides a solution into the steps that a student reveals. Pure. */
import { figureCutBy, isBlank, type Piece, type Span } from "#shared/sheets/spans.ts";
import type { FileRole, Mark, SheetFiles, SheetText } from "../marks/marks.ts";

/** Pieces of one file that follow each other. */
export interface Run {
  readonly file: FileRole;
  readonly pieces: readonly Piece[];
}

const stepsMax = 6;
/** A shorter run, such as a heading or "Therefore:", is no step of its own. */
const stepCharactersMin = 90;

/**
 * Marks that follow each other for the same part are its steps. Without such marks, a step ends with a sentence or a
 * displayed formula, and all have about the same length.
 */
export function stepsOf(
  marked: readonly (Run & { readonly span: Span<Mark> })[],
  files: SheetFiles,
  texts: readonly SheetText[],
): Run[][] {
  const solution = marked.filter(({ pieces }) => !pieces.every(isBlank));
  const hasSteps = solution.some(({ span }, at) => {
    const before = solution[at - 1]?.span;
    return before?.solves === span.solves && before.file === span.file && before.end === span.at;
  });
  if (hasSteps) return solution.map((run) => [run]);

  // A picture or a line of handwriting has no text.
  const sizeOf = (piece: Piece) => (isBlank(piece) ? 0 : piece.text.length || stepCharactersMin / 3);
  const total = solution.flatMap(({ pieces }) => pieces).reduce((sum, piece) => sum + sizeOf(piece), 0);
  const wanted = Math.max(stepCharactersMin, total / stepsMax);
  const steps: { file: FileRole; pieces: Piece[] }[][] = [];
  let [size, left, hasEnded] = [0, total, true];
  for (const { file, pieces } of solution)
    for (const piece of pieces) {
      const isDue = hasEnded && size >= wanted && left >= stepCharactersMin / 2;
      const isInside = () =>
        figureCutBy(piece, files[file]) !== undefined ||
        texts.some((text) => text.file === file && text.at < piece.at && piece.at < text.end);
      if (steps.length === 0 || (isDue && !isInside())) {
        steps.push([]);
        size = 0;
      }
      const [step = [], run] = [steps.at(-1), steps.at(-1)?.at(-1)];
      if (run?.file === file) run.pieces.push(piece);
      else step.push({ file, pieces: [piece] });
      size += sizeOf(piece);
      left -= sizeOf(piece);
      hasEnded =
        piece.area === null
          ? piece.style !== "heading" && !piece.text.endsWith(":")
          : /(?:^|[.!?。؟])$/.test(piece.text);
    }
  return steps;
}
