/** Says which file and lines each note of an attempt is on. */
import { useQuery } from "@tanstack/react-query";
import { bytesOf } from "../../../shared/files/file-bytes.ts";
import { text } from "../../../ui/text.ts";
import { type Annotation, isCode, type Target, urlOfFile } from "../annotations/annotation.ts";
import { type AttemptFile, neverChanges } from "./attempt-files.ts";
import { readContent } from "./file-content.ts";
import { type FindLines, type Lines, linesInArchive, linesInNotebook, linesInText } from "./offset-notes.ts";
import "./messages.ts";

export interface PlacedNote {
  readonly annotation: Annotation;
  readonly file: AttemptFile;
  /** Null on a PDF, a picture or an essay. */
  readonly lines: Lines | null;
}

/** Notes name their file by its hash, so two loose files with the same content share theirs. */
export const isOn = ({ file }: PlacedNote, { paper, entry }: AttemptFile) =>
  file.paper.sha256 === paper.sha256 && file.entry === entry;

/** "Line 4" or "Lines 4–9". */
export const linesText = ({ first, last }: Lines) =>
  first === last ? text("code.line", { first }) : text("code.lines", { first, last });

/** The notes on `files`, by file and line. Those without lines are missing until `byOffset` has loaded their files. */
export function usePlacedNotes(target: Target, files: readonly AttemptFile[], all: readonly Annotation[]) {
  const filesOf = Map.groupBy(files, ({ paper }) => paper.sha256);
  const needed = [...filesOf].flatMap(([sha256, [file]]) =>
    file && isCode(file.paper) && all.some((each) => each.sha256 === sha256 && !each.shape.lines) ? file : [],
  );
  const byOffset = useQuery({
    ...neverChanges,
    queryKey: ["lines of offsets", needed.map(({ paper }) => paper.sha256)],
    enabled: needed.length > 0,
    queryFn: async () =>
      new Map(
        await Promise.all(
          needed.map(async (file) => [file.paper.sha256, await finderOf(target, file)] as const),
        ),
      ),
  });
  const notes = all.flatMap((annotation): PlacedNote[] => {
    const { sha256, shape } = annotation;
    const candidates = filesOf.get(sha256) ?? [];
    const [first] = candidates;
    if (first === undefined) return [];
    const lines = shape.lines ?? byOffset.data?.get(sha256)?.(shape) ?? null;
    if (lines === null && isCode(first.paper)) return [];
    return [{ annotation, lines, file: candidates.find(({ entry }) => entry === lines?.entry) ?? first }];
  });
  notes.sort(
    (one, other) =>
      one.file.path.localeCompare(other.file.path) || (one.lines?.last ?? 0) - (other.lines?.last ?? 0),
  );
  return { notes, byOffset };
}

async function finderOf(target: Target, file: AttemptFile): Promise<FindLines> {
  const { paper, entry } = file;
  if (entry !== null && "file" in paper) {
    const archive = await bytesOf(() => urlOfFile(target, paper.attempt, paper.place))(null);
    return linesInArchive(new Uint8Array(archive)).catch(() => linesInText(""));
  }
  const content = await readContent(file);
  if (content.kind !== "code") return linesInText("");
  return content.notebook ? linesInNotebook(content.source, content.notebook) : linesInText(content.text);
}
