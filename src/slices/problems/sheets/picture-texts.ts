/** Decides which text a student can get in place of a picture. It's never more than the picture shows. Pure. */
import type { PageArea } from "#engines/documents/cutting/strips.ts";
import { asMarkdown } from "#engines/documents/passages/blocks.ts";
import { lettersOf } from "#shared/sheets/repeats.ts";
import { contentOf, isBlank, overlap, type Piece, type Span } from "#shared/sheets/spans.ts";
import type { FileRole, Mark, SheetFiles, SheetText } from "../marks/marks.ts";
import type { PictureText } from "../stored-values.ts";

type Text = Omit<PictureText, "imageId">;

export interface Texts {
  /** Null if a paragraph goes on beyond these pieces, or if only a model could read them. */
  ofPieces(file: FileRole, pieces: readonly Piece[]): Text | null;
  ofFigure(figure: Mark): Text | null;
}

interface Sheet {
  readonly spans: readonly Span<Mark>[];
  readonly figures: readonly Mark[];
  readonly files: SheetFiles;
}

/** A shorter line can be in a problem by chance, so it only counts at the end. */
const tellingLettersMin = 6;

/** The letters of a model's text, without the commands of TeX. */
const writtenLetters = ({ markdown }: SheetText) => lettersOf(markdown.replaceAll(/\\[a-z]+/gi, ""));

export function createTexts(written: readonly SheetText[], { spans, figures, files }: Sheet): Texts {
  const hiddenLines = spans
    .filter(({ kind }) => kind === "solution" || kind === "skip")
    .flatMap((span) =>
      contentOf(files[span.file].strips, span)
        .filter((piece) => !isBlank(piece))
        .map(({ at, text }) => ({
          file: span.file,
          isSolution: span.kind === "solution",
          at,
          letters: lettersOf(text),
        })),
    );

  /** A model can miscount lines, and write a solution or a left-out line next to it into a problem's paragraph. */
  function tellsMore(paragraph: SheetText): boolean {
    const { file, at, end } = paragraph;
    const own = lettersOf(
      files[file].strips
        .slice(at, end)
        .map(({ text }) => text)
        .join(" "),
    );
    const letters = writtenLetters(paragraph);
    const tells = (hidden: string) =>
      (hidden.length < tellingLettersMin ? letters.endsWith(hidden) : letters.includes(hidden)) &&
      !own.includes(hidden);
    return hiddenLines.some((line) => {
      if (line.file !== file || line.at <= at - 3 || line.at >= end + 3) return false;
      if (line.letters !== "") return tells(line.letters);
      // Handwriting only has the letters that the model wrote for it. If it got no text of its own, it may be in this one.
      const readings = written.filter(
        (text) => text.file === file && text.at <= line.at && line.at < text.end,
      );
      return (
        readings.length === 0 || readings.some((text) => text !== paragraph && tells(writtenLetters(text)))
      );
    });
  }

  function describes({ file, at, end, isFigure }: SheetText, { file: own, area }: Mark): boolean {
    const strips = files[file].strips.slice(at, end);
    const inside = strips.filter((strip) => area && strip.area && overlap(strip.area, area));
    if (!isFigure || file !== own || area === null || inside.length < strips.length) return false;
    // The model saw these lines in full, so its text may describe drawings or solutions that are outside the figure's frame.
    const isOutside = (drawing: PageArea) =>
      !overlap(drawing, area) && strips.some((strip) => strip.area && overlap(strip.area, drawing));
    return (
      !files[file].figures.some(isOutside) &&
      !hiddenLines.some((line) => line.isSolution && line.file === file && line.at >= at && line.at < end)
    );
  }

  function ofPieces(file: FileRole, pieces: readonly Piece[]): Text | null {
    const shown = pieces.filter((piece) => !isBlank(piece));
    if (shown.some(({ area }) => area === null)) return null;
    const covers = ({ at, end }: SheetText, piece: Piece) => piece.at >= at && piece.at < end;
    const touching = written.filter(
      (text) => text.file === file && shown.some((piece) => covers(text, piece)),
    );
    if (touching.length === 0) return plainTextOf(shown);
    const isInside = ({ at, end }: SheetText) =>
      files[file].strips
        .slice(at, end)
        .every(
          (strip, index) =>
            isBlank(strip) ||
            strip.isRunningHead ||
            pieces.some((piece) => piece.at === at + index && piece.isWhole),
        );
    const own = touching.filter((text) => !figures.some((figure) => describes(text, figure)));
    if (own.some((text) => (!text.isFigure && !isInside(text)) || tellsMore(text))) return null;
    const isComplete = shown.every((piece) =>
      touching.some((text) => covers(text, piece) && text.markdown !== ""),
    );
    return {
      markdown: own.flatMap((text) => (isInside(text) && text.markdown) || []).join("\n\n"),
      isByModel: true,
      needsPicture: !isComplete || own.some(({ isFigure }) => isFigure),
    };
  }

  function ofFigure(figure: Mark): Text | null {
    const markdown = written.flatMap((text) => (describes(text, figure) ? text.markdown : [])).join("\n\n");
    return markdown === "" ? null : { markdown, isByModel: true, needsPicture: true };
  }

  return { ofPieces, ofFigure };
}

/** Without a model, only lines that have no formula, table or drawing are sure to be right. */
function plainTextOf(pieces: readonly Piece[]): Text | null {
  const isPlain = ({ text, prose, drawing, isWhole }: Piece) => isWhole && prose === text && drawing === 0;
  // Code in an ordinary font, and nested lists, say something by their indents.
  if (pieces.length === 0 || !pieces.every(isPlain) || new Set(pieces.map(({ indent }) => indent)).size > 2)
    return null;
  // A short line ends its paragraph or its item.
  const full = 0.8 * Math.max(...pieces.map(({ text }) => text.length));
  const lines = pieces.map(({ text }) => {
    // Markdown would number a list by itself.
    const line = asMarkdown(text).replace(/^(\d{1,9})([.)])/, "$1\\$2");
    return line + (text.length < full ? "\n\n" : /\p{L}-$/u.test(text) ? "" : " ");
  });
  return { markdown: lines.join("").trim(), isByModel: false, needsPicture: false };
}
