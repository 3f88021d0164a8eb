/**
 * Starts a process for each file, a few at a time, and stops it if it takes too long or too much memory. The process
 * can only read its own program and that one file.
 */
import { type ChildProcess, fork } from "node:child_process";
import { open, readFile, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { type Clock, systemClock } from "#base/clock.ts";
import { Unavailable } from "#engines/errors.ts";
import { createTurns } from "#engines/turns.ts";
import type { DocumentFinding } from "./document-process.ts";
import type { PagesRead, Finding as PdfFinding } from "./pdf-process.ts";
import {
  type DocumentFormat,
  documentBytesMax,
  type FileInspector,
  type PageText,
  type ReadDocument,
  UnreadableFile,
} from "./port.ts";

export interface InspectorLimits {
  /** Maximum number of processes at the same time. */
  readonly processesMax: number;
  /** Maximum number of files that wait. */
  readonly waitingMax: number;
  readonly durationMsMax: number;
  /** Maximum time for the text of one file. */
  readonly readMsMax: number;
  /** Maximum time for an Office document. */
  readonly documentMsMax: number;
  /** Maximum memory of the process, if the system reports it (Linux). */
  readonly residentBytesMax: number;
  /** Maximum memory for JavaScript objects, on every system. */
  readonly heapMebibytesMax: number;
  readonly pagesMax: number;
}

export const defaultInspectorLimits: InspectorLimits = {
  processesMax: 2,
  waitingMax: 100,
  durationMsMax: 30_000,
  readMsMax: 300_000,
  documentMsMax: 60_000,
  residentBytesMax: 768 * 1024 ** 2,
  heapMebibytesMax: 384,
  pagesMax: 20_000,
};

const watchEveryMs = 50;
const programOf = {
  pdf: fileURLToPath(import.meta.resolve("./pdf-process.ts")),
  document: fileURLToPath(import.meta.resolve("./document-process.ts")),
} as const;
/** What a process may read: the programs, their libraries, and the files that declare the module type. */
const readable = [
  dirname(programOf.pdf),
  librariesAround(fileURLToPath(import.meta.resolve("mammoth"))),
  librariesAround(fileURLToPath(import.meta.resolve("pdfjs-dist/legacy/build/pdf.mjs"))),
  fileURLToPath(import.meta.resolve("../../../package.json")),
  fileURLToPath(import.meta.resolve("../../../bin")),
];

/** The `node_modules` folder that contains this file. */
function librariesAround(file: string): string {
  const folder = join("/", "node_modules", "/");
  return file.slice(0, file.lastIndexOf(folder) + folder.length - 1);
}

/** Creates an inspector that runs real processes. */
export function createFileInspector(
  options: { readonly limits?: Partial<InspectorLimits>; readonly clock?: Clock } = {},
): FileInspector {
  const limits = { ...defaultInspectorLimits, ...options.limits };
  const clock = options.clock ?? systemClock;
  const { processesMax, waitingMax } = limits;
  const busy = "Too many files are being checked right now. Try again in a moment.";
  const looking = createTurns({ atOnceMax: processesMax, waitingMax, busy });
  const reading = createTurns({ atOnceMax: 1, waitingMax, busy });
  return {
    inspectPdf: (localPath, sentBy) =>
      looking.take(sentBy, async () => {
        const task: Task = { does: "look", durationMsMax: limits.durationMsMax };
        return verdict(await run(localPath, task, limits, clock), limits);
      }),
    readPdf: (localPath, onPages, signal) =>
      reading.take("", async () => {
        const task: Task = { does: "read", durationMsMax: limits.readMsMax, onPages, signal };
        verdict(await run(localPath, task, limits, clock), limits);
      }),
    readDocument: (localPath, format, signal) =>
      reading.take("", async () => {
        if ((await stat(localPath)).size > documentBytesMax)
          throw new UnreadableFile("file_too_complex", "This document is too large to show here.");
        const task: Task = { does: "document", format, durationMsMax: limits.documentMsMax, signal };
        return documentOf(await run(localPath, task, limits, clock));
      }),
  };
}

/**
 * `look`: check if a PDF can be opened, and count its pages. `read`: also read its text. `document`: read an Office
 * document.
 */
type Task =
  | { readonly does: "look"; readonly durationMsMax: number }
  | {
      readonly does: "read";
      readonly durationMsMax: number;
      readonly onPages: (pages: readonly PageText[]) => Promise<boolean>;
      readonly signal: AbortSignal | undefined;
    }
  | {
      readonly does: "document";
      readonly format: DocumentFormat;
      readonly durationMsMax: number;
      readonly signal: AbortSignal | undefined;
    };

type Finding = PdfFinding | DocumentFinding;
/** What the process found, or why it was stopped. */
type Outcome = Finding | { readonly kind: "stopped"; readonly because: string };

async function run(localPath: string, task: Task, limits: InspectorLimits, clock: Clock): Promise<Outcome> {
  const file = await open(localPath, "r");
  try {
    const [program, what] =
      task.does === "document" ? [programOf.document, task.format] : [programOf.pdf, task.does];
    const child = fork(program, [String(task.durationMsMax), what], {
      // The process gets the open file, so it needs no right to open it.
      stdio: ["ignore", "ignore", "ignore", "ipc", file.fd],
      env: {},
      execArgv: [
        ...process.execArgv.filter((each) => each.startsWith("--import=")),
        `--max-old-space-size=${limits.heapMebibytesMax}`,
        "--permission",
        "--allow-worker",
        ...readable.map((path) => `--allow-fs-read=${path}`),
      ],
    });
    return await outcomeOf(child, task, limits, clock);
  } finally {
    await file.close();
  }
}

function outcomeOf(child: ChildProcess, task: Task, limits: InspectorLimits, clock: Clock): Promise<Outcome> {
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
    const handOver = async ({ text }: PagesRead) => {
      if (task.does === "read" && (await task.onPages(text))) child.send("more");
      else stop("no one needs its text anymore", found);
    };
    child.on("message", (message: Finding | PagesRead) => {
      if (message.kind === "text") {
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
    const signal = task.does === "look" ? undefined : task.signal;
    signal?.addEventListener("abort", onAbort, { once: true });
    child.on("error", (cause) => {
      unwatch();
      reject(new Unavailable("Files can't be checked right now. Try again in a moment.", { cause }));
    });
    // Its place is free only when the process has ended.
    child.on("exit", () => {
      unwatch();
      signal?.removeEventListener("abort", onAbort);
      resolve(outcome ?? { kind: "stopped", because: "the program that opened it stopped" });
    });
  });
}

/** The memory that a process uses now. 0 if the system does not say. */
async function residentBytes(pid: number): Promise<number> {
  if (process.platform !== "linux") return 0;
  const status = await readFile(`/proc/${pid}/status`, "utf8").catch(() => "");
  return Number(/^VmRSS:\s*(\d+) kB$/m.exec(status)?.[1] ?? 0) * 1024;
}

function documentOf(outcome: Outcome): ReadDocument {
  if (outcome.kind === "document") return outcome.document;
  if (outcome.kind === "empty") throw new UnreadableFile("file_empty", "This file is empty.");
  if (outcome.kind === "stopped")
    throw new UnreadableFile("file_too_complex", `This document can't be read: ${outcome.because}.`);
  if (outcome.kind === "tooMuch")
    throw new UnreadableFile("file_too_complex", `This document can't be read: ${outcome.reason}.`);
  throw new UnreadableFile(
    "file_broken",
    "This document is damaged, or its type doesn't match its name.",
    "reason" in outcome ? outcome.reason : undefined,
  );
}

function verdict(outcome: Outcome, limits: InspectorLimits): { readonly pages: number } {
  switch (outcome.kind) {
    case "document":
    case "tooMuch":
      throw new TypeError("a document result for a PDF");
    case "pages":
      if (outcome.pages === 0) throw new UnreadableFile("file_empty", "This PDF has no pages.");
      if (outcome.pages > limits.pagesMax)
        throw new UnreadableFile(
          "file_too_complex",
          `This PDF has ${outcome.pages} pages. The limit is ${limits.pagesMax}.`,
        );
      return { pages: outcome.pages };
    case "locked":
      throw new UnreadableFile(
        "file_locked",
        "This PDF is protected with a password. Save it without one and upload it again.",
      );
    case "empty":
      throw new UnreadableFile("file_empty", "This file is empty.");
    case "broken":
      throw new UnreadableFile(
        "file_broken",
        "This PDF is damaged or incomplete. Export it again and upload the new file.",
        outcome.reason,
      );
    case "stopped":
      throw new UnreadableFile(
        "file_too_complex",
        `This PDF can't be used: ${outcome.because}. Save or print it as a new PDF and upload that.`,
      );
  }
}
