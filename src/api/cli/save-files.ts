/** Saves all files that an answer links to. */
import { stat } from "node:fs/promises";
import { join, parse } from "node:path";
import type { JsonValue } from "#base/json.ts";
import { cleanFileName } from "#engines/blobs/file-name.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import { downloadFile } from "./downloads.ts";
import { usage } from "./failure.ts";
import type { TransferDependencies } from "./transfers.ts";

/** Saves all files of a result in `folder`, with a folder for each key of the result's map. */
export async function saveAll(
  transfer: TransferDependencies,
  output: JsonValue,
  folder: string,
  force: boolean,
): Promise<string[]> {
  const facts = await stat(folder).catch(() => null);
  if (facts !== null && !facts.isDirectory())
    throw usage(`${folder} is a file. Choose a folder with --output.`);
  const paths = new Map<string, string>();
  for (const { keys, file } of filesIn(output, [])) {
    const place = join(folder, ...keys.map(cleanFileName), cleanFileName(file.fileName));
    // The first file of a submission is listed twice: as the file, and among all files.
    const free = [place, ...numbered(place)].find((each) => (paths.get(each) ?? file.sha256) === file.sha256);
    if (free === undefined || paths.has(free)) continue;
    paths.set(free, file.sha256);
    await downloadFile(transfer, { file, output: free, force });
  }
  return [...paths.keys()];
}

/** Names for files with the same name: `essay (2).pdf`. */
function numbered(place: string): readonly string[] {
  const { dir, name, ext } = parse(place);
  return Array.from({ length: sameNameMax }, (_, at) => join(dir, `${name} (${at + 2})${ext}`));
}

const sameNameMax = 1_000;

type LinkedFile = FileReference & { readonly url: string };

function filesIn(
  value: JsonValue,
  keys: readonly string[],
): { readonly keys: readonly string[]; readonly file: LinkedFile }[] {
  if (value === null || typeof value !== "object") return [];
  if (Array.isArray(value)) return value.flatMap((each) => filesIn(each, keys));
  const { url, sha256, fileName, bytes } = value;
  if (
    typeof url === "string" &&
    typeof sha256 === "string" &&
    typeof fileName === "string" &&
    typeof bytes === "number"
  )
    return [{ keys, file: value as unknown as LinkedFile }];
  // A map key that is an id becomes part of the file's folder path. A plain field name doesn't.
  return Object.entries(value).flatMap(([name, each]) =>
    filesIn(each, /^[a-z][A-Za-z]*$/.test(name) ? keys : [...keys, name]),
  );
}
