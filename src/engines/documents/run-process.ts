/**
 * Starts a process for each file, and stops it if it takes too long or too much memory. The process
 * can only read its own program and that one file.
 */
import { open, readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Clock } from "#base/clock.ts";
import { type StartedProcess, startProcess } from "#base/workers/process.ts";
import { Unavailable } from "#engines/errors.ts";
import type { DocumentFinding } from "./document-process.ts";
import type { ReaderLimits } from "./document-reader.ts";
import type { InputWanted, OneChunk, SomePassages } from "./far-side.ts";
import type { Finding as PdfFinding } from "./pdf-process.ts";
import type { OwnReader, ReadOptions } from "./port.ts";

const watchEveryMs = 50;
const programOf = {
  pdf: fileURLToPath(import.meta.resolve("./pdf-process.ts")),
  document: fileURLToPath(import.meta.resolve("./document-process.ts")),
} as const;
/** What a process may read: the programs, their libraries, and the files that declare the module type. */
const readable = [
  // They share code with other engines, such as the conversion from HTML.
  dirname(dirname(programOf.pdf)),
  join(import.meta.dirname, "../../base"),
  join(import.meta.dirname, "../../shared"),
  librariesAround(fileURLToPath(import.meta.resolve("mammoth"))),
  librariesAround(fileURLToPath(import.meta.resolve("pdfjs-dist/legacy/build/pdf.mjs"))),
  // If it's a symbolic link, imports pass through it on their way to the folders above.
  join(import.meta.dirname, "../../../node_modules"),
  // Unless the release is installed globally, npm puts sharp's native code next to Lyceum's folder.
  join(import.meta.dirname, "../../../../@img"),
  fileURLToPath(import.meta.resolve("../../../package.json")),
  fileURLToPath(import.meta.resolve("../../../bin")),
];

/** A slice's own program can import from anywhere in here. */
const sourceFolder = fileURLToPath(import.meta.resolve("../../../src"));

/** The `node_modules` folder that contains this file. */
function librariesAround(file: string): string {
  const folder = join("/", "node_modules", "/");
  return file.slice(0, file.lastIndexOf(folder) + folder.length - 1);
}

export interface Task extends Partial<Pick<ReadOptions, "onPassages" | "signal" | "language">> {
  /**
   * `look` counts the pages of a PDF, `show` makes HTML of a document, `read` sends passages, `scan` adds OCR.
   * `see` tells visible from hidden text.
   */
  readonly does: "look" | "show" | "read" | "skim" | "scan" | "see";
  readonly type: string;
  readonly durationMsMax: number;
  /** Runs instead of the program for this type. */
  readonly reader?: OwnReader<unknown>;
}

type Finding = PdfFinding | DocumentFinding;
/** What the process found, or why it was stopped. */
export type Outcome = Finding | { readonly kind: "stopped"; readonly because: string };

/** Resolves when the process has ended. */
export async function runProcess(
  localPath: string,
  task: Task,
  limits: ReaderLimits,
  clock: Clock,
): Promise<Outcome> {
  const file = await open(localPath, "r");
  try {
    const program = task.type === "application/pdf" ? programOf.pdf : programOf.document;
    const started = startProcess(task.reader?.program ?? program, {
      args: [String(task.durationMsMax), task.does, task.type, ...(task.reader?.args ?? [])],
      // The process gets the open file, so it needs no right to open it.
      fileDescriptor: file.fd,
      env: { OCR_LANGUAGE: task.language ?? "en" },
      // Chunks can contain bytes.
      serialization: task.reader ? "advanced" : "json",
      flags: [
        `--max-old-space-size=${limits.heapMebibytesMax}`,
        "--permission",
        "--allow-worker",
        ...(task.reader?.isForExams ? ["--allow-addons"] : []),
        ...[...readable, ...(task.reader ? [sourceFolder] : [])].map((path) => `--allow-fs-read=${path}`),
      ],
    });
    return await outcomeOf(started, task, limits, clock);
  } finally {
    await file.close();
  }
}

function outcomeOf(
  { child, ended }: StartedProcess,
  task: Task,
  limits: ReaderLimits,
  clock: Clock,
): Promise<Outcome> {
  const stop = (because: string, found: (outcome: Outcome) => void) => {
    found({ kind: "stopped", because });
    child.kill("SIGKILL");
  };
  const began = clock.monotonic();
  return new Promise<Outcome>((resolve, reject) => {
    let outcome: Outcome | null = null;
    let unwatch = () => {};
    const found = (next: Outcome) => {
      outcome ??= next;
    };
    const watch = async () => {
      if (clock.monotonic() - began >= task.durationMsMax) return stop("it took too long to open", found);
      const resident = child.pid === undefined ? 0 : await residentBytes(child.pid);
      if (resident > limits.residentBytesMax) return stop("opening it needed too much memory", found);
      if (outcome === null && child.exitCode === null)
        unwatch = clock.after(watchEveryMs, () => void watch());
    };
    unwatch = clock.after(watchEveryMs, () => void watch());
    const handOver = async (message: SomePassages | OneChunk | InputWanted) => {
      if (message.kind === "input")
        return void child.send({ input: (await task.reader?.nextInput?.()) ?? null }, () => {});
      if (message.kind === "chunk") await task.reader?.onChunk(message.chunk);
      // If the process was stopped in the meantime, its exit says why.
      if (message.kind === "chunk" || (await task.onPassages?.(message.passages)))
        child.send("more", () => {});
      else {
        found({ kind: "read", hasScans: false, isCut: true });
        child.kill("SIGKILL");
      }
    };
    child.on("message", (message: Finding | SomePassages | OneChunk | InputWanted) => {
      if (message.kind === "passages" || message.kind === "chunk" || message.kind === "input") {
        handOver(message).catch((error: unknown) => {
          reject(error);
          child.kill("SIGKILL");
        });
        return;
      }
      found(message);
      child.kill("SIGKILL");
    });
    const onAbort = () => stop("this node is stopping", found);
    const { signal } = task;
    if (signal?.aborted) onAbort();
    signal?.addEventListener("abort", onAbort, { once: true });
    // The next file may only take this process's place in the pool once the process has really ended.
    void ended.then((cause) => {
      unwatch();
      signal?.removeEventListener("abort", onAbort);
      if (child.pid === undefined)
        reject(new Unavailable("Files can't be checked right now. Try again in a moment.", { cause }));
      else resolve(outcome ?? { kind: "stopped", because: "the program that opened it stopped" });
    });
  });
}

/** The memory that a process uses now. 0 if the system does not say. */
async function residentBytes(pid: number): Promise<number> {
  if (process.platform !== "linux") return 0;
  const status = await readFile(`/proc/${pid}/status`, "utf8").catch(() => "");
  return Number(/^VmRSS:\s*(\d+) kB$/m.exec(status)?.[1] ?? 0) * 1024;
}
