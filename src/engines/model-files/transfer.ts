/** Writes one model file. Bytes go to `<path>.part`, which only becomes `<path>` when its checksum is right. */
import { createHash } from "node:crypto";
import { type FileHandle, mkdir, open, rename, rm } from "node:fs/promises";
import { dirname } from "node:path";
import { readFromFile } from "./folder.ts";
import { type ModelFile, ModelFileError, modelSizeText } from "./port.ts";

/** Others write to the disk too, so its free space is checked again after this many bytes. */
const checkEveryBytes = 128 * 1024 * 1024;

export interface Transfer {
  readonly path: string;
  readonly file: Pick<ModelFile, "sha256" | "bytes">;
  /** The file's bytes from `offset` on. */
  read(offset: number): AsyncIterable<Uint8Array>;
  freeDiskBytes(): Promise<number>;
  onProgress(bytesDone: number): void;
  readonly signal: AbortSignal;
}

/** Continues after the bytes of earlier attempts. Throws `ModelFileError`, or the reason of `signal`. */
export async function transferFile(transfer: Transfer): Promise<void> {
  const part = `${transfer.path}.part`;
  try {
    await mkdir(dirname(part), { recursive: true });
    await fill(part, transfer);
    await rename(part, transfer.path);
  } catch (error) {
    transfer.signal.throwIfAborted();
    const failure = error instanceof ModelFileError ? error : diskFailure(error, transfer.file.bytes);
    // Wrong bytes can't be continued, and a full disk needs the space back for the school's own data.
    if (failure.isLasting) await rm(part, { force: true }).then(() => transfer.onProgress(0));
    throw failure;
  }
}

async function fill(
  part: string,
  { file, read, freeDiskBytes, onProgress, signal }: Transfer,
): Promise<void> {
  await using handle = await open(part, "a+");
  const hash = createHash("sha256");
  let done = 0;
  for await (const chunk of readFromFile(part, 0)) {
    signal.throwIfAborted();
    hash.update(chunk);
    done += chunk.length;
  }
  onProgress(done);
  const requireSpace = async () => {
    if ((await freeDiskBytes()) < file.bytes - done) throw noSpace(file.bytes);
    return done + checkEveryBytes;
  };
  let nextCheck = await requireSpace();
  for await (const chunk of done < file.bytes ? read(done) : []) {
    signal.throwIfAborted();
    if (done + chunk.length > file.bytes) throw damaged();
    await handle.appendFile(chunk);
    hash.update(chunk);
    done += chunk.length;
    onProgress(done);
    if (done > nextCheck) nextCheck = await requireSpace();
  }
  if (done < file.bytes) throw new ModelFileError("The download ended too early. It will continue.");
  if (hash.digest("hex") !== file.sha256) throw damaged();
  if (!(await isGguf(handle))) throw new ModelFileError("This isn't a GGUF file.", { isLasting: true });
  await handle.sync();
}

async function isGguf(handle: FileHandle): Promise<boolean> {
  return (await handle.read(Buffer.alloc(4), 0, 4, 0)).buffer.toString() === "GGUF";
}

function damaged(): ModelFileError {
  return new ModelFileError("The file arrived damaged: its checksum is wrong. It was deleted. Try again.", {
    isLasting: true,
  });
}

/** The error for a disk that is too full. The check before a download starts throws it too. */
export function noSpace(bytes: number): ModelFileError {
  return new ModelFileError(
    `The server's disk doesn't have ${modelSizeText(bytes)} to spare. Free up space, or choose a smaller model.`,
    { isLasting: true },
  );
}

function diskFailure(error: unknown, bytes: number): ModelFileError {
  if (!(error instanceof Error) || !("code" in error)) throw error;
  if (error.code === "ENOSPC" || error.code === "EDQUOT") return noSpace(bytes);
  return new ModelFileError(`The file can't be saved (${error.message}). Check the data folder.`);
}
