/** Reads what was uploaded, and finds the program in it. Everything throws `UnusableFiles` with what to do. */

import { basename, extname } from "node:path/posix";
import { buffer } from "node:stream/consumers";
import { z } from "zod";
import { languages } from "#engines/sandbox/languages.ts";
import {
  type NamedFile,
  packFiles,
  UnusableFiles,
  unzip,
  withoutTopFolder,
} from "#engines/sandbox/pack-files.ts";
import type { Services } from "#kernel/declare/services.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import { translatable } from "#shared/languages.ts";
import type { ProgramTests } from "../stored-values.ts";

/** Of a submission or an autograder, packed or unpacked. */
export const filesBytesMax = 100_000_000;

type Stored = Pick<FileReference, "fileName" | "bytes" | "sha256">;

/** ZIP archives are unpacked. */
export async function readFiles(
  { blobs }: Pick<Services, "blobs">,
  stored: readonly Stored[],
): Promise<NamedFile[]> {
  const files: NamedFile[] = [];
  for (const { fileName, bytes, sha256 } of stored) {
    const room = files.reduce((left, { content }) => left - content.length, filesBytesMax);
    if (bytes > room)
      throw new UnusableFiles(translatable("The files are too large to test. The limit is 100 MB."));
    const content = await buffer(await blobs.open(sha256));
    files.push(
      ...(/\.zip$/i.test(fileName)
        ? await unzip(content, room, files.length)
        : [{ path: fileName, content }]),
    );
  }
  return files;
}

/** An autograder as the runner takes it. Zipping its folder instead of its files is a common slip, and fine. */
export async function packAutograder(services: Pick<Services, "blobs">, file: Stored): Promise<Buffer> {
  const files = withoutTopFolder(await readFiles(services, [{ ...file, fileName: "autograder.zip" }]));
  if (!["setup.sh", "run_autograder"].every((name) => files.some(({ path }) => path === name)))
    throw new UnusableFiles(
      translatable("The ZIP file must have setup.sh and run_autograder at its top level."),
    );
  return packFiles(files);
}

/** Of all notebooks in a submission. They are parsed in the server's own process. */
const notebookBytesMax = 5_000_000;

/** Jupyter's nbformat 4. The cells are counted first, because each invalid one is costly. */
const Notebook = z.object({
  cells: z
    .array(z.unknown())
    .max(2_000)
    .pipe(z.array(z.object({ cell_type: z.string(), source: z.unknown() }))),
});

/** Its code cells in order, without the lines that only Jupyter understands. */
function asScript({ path, content }: NamedFile): NamedFile {
  try {
    const code = Notebook.parse(JSON.parse(content.toString()))
      .cells.filter((cell) => cell.cell_type === "code")
      .map(({ source }) =>
        [source]
          .flat()
          .filter((line) => typeof line === "string")
          .join("")
          .replace(/^[%!].*$/gm, ""),
      );
    return { path: path.replace(/ipynb$/, "py"), content: Buffer.from(code.join("\n\n")) };
  } catch (cause) {
    throw new UnusableFiles(translatable("The notebook can't be read. Save it again in Jupyter."), { cause });
  }
}

/** The files of a program, and the one to start. */
export function findProgram(
  submitted: readonly NamedFile[],
  { language, mainFile }: Pick<ProgramTests, "language" | "mainFile">,
) {
  const { endings, entry } = languages[language];
  // Editors keep copies in hidden folders.
  const own = withoutTopFolder(submitted.filter(({ path }) => !/(^|\/)\.[^/]+\//.test(path)));
  const notebooks = language === "python" ? own.filter(({ path }) => path.endsWith(".ipynb")) : [];
  if (
    notebooks.length > 20 ||
    notebooks.reduce((sum, { content }) => sum + content.length, 0) > notebookBytesMax
  )
    throw new UnusableFiles("The notebooks are too large to test. Clear their outputs, and submit again.");
  const files = [...notebooks.map(asScript), ...own];
  const sources = files.filter(({ path }) => endings.includes(extname(path)));
  const wanted = basename(mainFile, extname(mainFile)).toLowerCase() || "main";
  const starts = sources.filter(({ content }) => entry === undefined || content.includes(entry));
  const main =
    sources.find(({ path }) => basename(path, extname(path)).toLowerCase() === wanted) ??
    (starts.length === 1 || entry !== undefined ? (starts[0] ?? sources[0]) : undefined);
  if (main !== undefined) return { files, main: main.path };
  if (own.length === 0) throw new UnusableFiles("This attempt has no files. Submit your code as a file.");
  const name = mainFile || `main${endings[0]}`;
  throw new UnusableFiles(`The tests can't tell which file to run. Name it ${name}, and submit again.`);
}
