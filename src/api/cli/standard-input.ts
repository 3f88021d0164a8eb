/**
 * A file from standard input. It's saved on disk first, because an upload needs its size and may be continued later.
 */
import { createWriteStream } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { cleanFileName } from "#engines/blobs/file-name.ts";
import { usage } from "./failure.ts";

export interface SpooledFile {
  readonly path: string;
  readonly remove: () => Promise<void>;
}

/** Saves `stdin` in a file named `name`. */
export async function spool(stdin: NodeJS.ReadableStream, name: string | undefined): Promise<SpooledFile> {
  if (name === undefined)
    throw usage("A file from standard input needs a name.", "Add one, such as --file-name essay.pdf");
  const folder = await mkdtemp(join(tmpdir(), "lyceum-stdin-"));
  const remove = () => rm(folder, { recursive: true, force: true });
  const path = join(folder, cleanFileName(name));
  try {
    await pipeline(stdin, createWriteStream(path, { mode: 0o600 }));
  } catch (error) {
    await remove();
    throw error;
  }
  return { path, remove };
}
