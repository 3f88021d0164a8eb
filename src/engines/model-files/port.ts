/**
 * The GGUF files on one machine, of any kind: chat models, adapters, embedding models. The school says which files it
 * wants, and the machine gets them. They're too large for the replicated store and for backups, and can be fetched again.
 */

/** Where a file comes from. The machine's model folder is tried first, by the file's name. */
export interface ModelSource {
  /** On Hugging Face: `microsoft/Phi-3-mini-4k-instruct-gguf`. Empty if the file is only in the folder. */
  readonly repository: string;
  /** Empty for a file that arrives through `put`. */
  readonly fileName: string;
}

/** Exactly one file. It's decided once, so that every node gets the same bytes. */
export interface ModelFile extends ModelSource {
  /** A commit of the repository, or `main` if the hub names none. */
  readonly revision: string;
  readonly sha256: string;
  readonly bytes: number;
}

export interface WantedFile extends ModelFile {
  /** When an admin last asked for it, in milliseconds UTC. If this changes, a failed download continues immediately. */
  readonly requestedAt: number;
}

export interface FileState {
  readonly sha256: string;
  /** Complete, and checked against its checksum. */
  readonly isReady: boolean;
  readonly bytesDone: number;
  /** Why the download has stopped, and what to do. It's tried again later. */
  readonly problem: string | null;
}

export interface Machine {
  /** Tells the machines of a school apart. */
  readonly id: string;
  readonly name: string;
  /** The machine's memory, or the memory limit of its container if that is lower. */
  readonly memoryBytes: number;
  readonly cores: number;
  /** What downloads may use. */
  readonly freeDiskBytes: number;
  /** The GGUF files in the model folder. */
  readonly folderFiles: readonly { readonly fileName: string; readonly bytes: number }[];
}

/** On a tutoring server that can't be reached, every method throws `ModelFileError`. */
export interface ModelFiles {
  machine(): Promise<Machine>;
  /** Finds out a file's size and checksum. Throws `ModelFileError`. */
  resolve(source: ModelSource): Promise<ModelFile>;
  /** Starts to get what is missing, deletes everything else, and returns without waiting. Call it regularly. */
  sync(wanted: readonly WantedFile[]): Promise<FileState[]>;
  /** Adds a file whose bytes only the school has. Throws `ModelFileError`. */
  put(file: Pick<ModelFile, "sha256" | "bytes">, chunks: AsyncIterable<Uint8Array>): Promise<void>;
}

/** The files on this machine. */
export interface LocalModelFiles extends ModelFiles {
  /** Null unless the file is ready. */
  pathOf(sha256: string): string | null;
  /** Calls `listener` whenever a file has been deleted. */
  onRemoved(listener: (path: string) => void): void;
  /** Stops all downloads. They continue where they were after the next start. */
  close(): Promise<void>;
}

/** The message is for admins, and says what to do. */
export class ModelFileError extends Error {
  override readonly name = "ModelFileError";
  /** Whether another try would probably download everything again, only to fail in the same way. */
  readonly isLasting: boolean;

  constructor(message: string, { isLasting = false } = {}) {
    super(message);
    this.isLasting = isLasting;
  }
}

/** `2393231072` as `2.4 GB`, the way that publishers give sizes. */
export function modelSizeText(bytes: number): string {
  return bytes < 1e9 ? `${Math.ceil(bytes / 1e6)} MB` : `${(bytes / 1e9).toFixed(1)} GB`;
}
