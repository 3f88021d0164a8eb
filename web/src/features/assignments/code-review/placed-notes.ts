/** Says which file and lines each note of an attempt is on. */
import { useQuery } from "@tanstack/react-query";
import { text } from "../../../ui/text.ts";
import { type Annotation, isCode } from "../annotations/annotation.ts";
import { type AttemptFile, neverChanges } from "./attempt-files.ts";
import { readContent } from "./file-content.ts";
import { findQuote, type Lines, type SearchedFile } from "./quoted-lines.ts";
import "./messages.ts";

export interface PlacedNote {
  readonly annotation: Annotation;
  readonly file: AttemptFile;
  /** Null on a PDF, a picture or an essay, and on code if we can't tell which lines it means. */
  readonly lines: Lines | null;
}

/** Notes name their file by its hash, so two loose files with the same content share theirs. */
export const isOn = ({ file }: PlacedNote, { paper, entry }: AttemptFile) =>
  file.paper.sha256 === paper.sha256 && file.entry === entry;

/** "Line 4" or "Lines 4–9". */
export const linesText = ({ first, last }: Lines) =>
  first === last ? text("code.line", { first }) : text("code.lines", { first, last });

/** The notes on `files`, by file and line. Those that only quote their code are missing until `searched` has loaded it. */
export function usePlacedNotes(files: readonly AttemptFile[], all: readonly Annotation[]) {
  const filesOf = Map.groupBy(files, ({ paper }) => paper.sha256);
  const needed = [...filesOf].filter(
    ([sha256, [file]]) =>
      file && isCode(file.paper) && all.some((each) => each.sha256 === sha256 && !each.shape.lines),
  );
  const searched = useQuery({
    ...neverChanges,
    queryKey: ["quoted files", needed.map(([sha256]) => sha256)],
    enabled: needed.length > 0,
    queryFn: async () =>
      new Map(await Promise.all(needed.map(async ([sha256, own]) => [sha256, await codeIn(own)] as const))),
  });
  const notes = all.flatMap((annotation): PlacedNote[] => {
    const { sha256, shape } = annotation;
    const candidates = filesOf.get(sha256) ?? [];
    const [first] = candidates;
    if (first === undefined) return [];
    const fileAt = (entry: number | null | undefined) =>
      candidates.find((each) => each.entry === entry) ?? first;
    if (shape.lines || !isCode(first.paper))
      return [{ annotation, lines: shape.lines ?? null, file: fileAt(shape.lines?.entry) }];
    const code = searched.data?.get(sha256);
    if (code === undefined) return [];
    const { entry, lines } = findQuote(code, shape);
    return [{ annotation, lines, file: fileAt(entry) }];
  });
  notes.sort(
    (one, other) =>
      one.file.path.localeCompare(other.file.path) || (one.lines?.last ?? 0) - (other.lines?.last ?? 0),
  );
  return { notes, searched };
}

/** A ZIP file can hold far more than a page should unpack at once. */
const searchedMax = { files: 200, bytes: 200_000 };

/** The code of one loose file, or of the student's own files in a ZIP file. */
async function codeIn(files: readonly AttemptFile[]): Promise<SearchedFile[]> {
  const own = files.filter(
    ({ entry, bytes, leftOutWith }) => entry === null || (leftOutWith === null && bytes <= searchedMax.bytes),
  );
  const found: SearchedFile[] = [];
  for (const file of new Map(own.slice(0, searchedMax.files).map((each) => [each.entry, each])).values()) {
    const content = await readContent(file);
    if (content.kind === "code") found.push({ entry: file.entry, ...content });
  }
  return found;
}
