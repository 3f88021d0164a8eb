/**
 * Uploads files one after the other. With tus, an upload continues after a lost connection, a pause or a reload. When a
 * file has arrived, the queue runs the command it was uploaded for.
 */
import { useEffect, useRef, useSyncExternalStore } from "react";
import { defaultOptions, Upload } from "tus-js-client";
import { uploadMissing } from "../../../../src/shared/final-refusal.ts";
import { CallError, isRefusal, sessionHeaders } from "../../client/client.ts";
import { Listeners } from "../../client/listeners.ts";
import { atNode, findNode, hasMoved, originInUse } from "../../client/nodes.ts";
import { callPausesMs, spread } from "../../client/patience.ts";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import { isAtNode } from "./upload-address.ts";
import { type ChosenFile, forgetKey, keyFor } from "./upload-keys.ts";
import { demandAnswer, mayRetry, problemOf } from "./upload-problems.ts";
import "../messages.ts";

export type UploadState = "waiting" | "sending" | "paused" | "checking" | "done" | "failed";

export interface UploadItem extends ChosenFile {
  readonly id: string;
  readonly state: UploadState;
  readonly sent: number;
  /** Null until there's an estimate. */
  readonly secondsLeft: number | null;
  /** Whether this continues an upload from an earlier visit. */
  readonly isResumed: boolean;
  /** The connection was lost. The upload continues automatically. */
  readonly isCutOff: boolean;
  readonly error: unknown;
}

export const isBusy = ({ state }: UploadItem) => state === "sending" || state === "checking";

/** Runs after the upload. Gets the upload's id and one key per file. */
export type Finish = (uploadId: string, file: File, key: string) => Promise<void>;

/** The pauses between the attempts to send a file: ten minutes in total, because people may be doing something else. */
const pausesMs = [...callPausesMs, ...Array<number>(36).fill(15_000)];

interface Job {
  readonly upload: Upload;
  /** The origin of the node that has the uploaded part. */
  readonly node: string;
  /** An upload that was complete but that the command couldn't use. It's checked once, then it fails. */
  doubted: string | null;
  begunAt: number;
  begunWith: number;
}

export class UploadQueue {
  #items: readonly UploadItem[] = [];
  readonly #jobs = new Map<string, Job>();
  readonly #listeners = new Listeners();
  finish: Finish = async () => {};

  readonly items = () => this.#items;
  readonly subscribe = this.#listeners.subscribe;

  add(files: readonly File[]): void {
    const added = files.map((file) => ({
      id: crypto.randomUUID(),
      file,
      page: location.pathname,
      state: "waiting" as const,
      sent: 0,
      secondsLeft: null,
      isResumed: false,
      isCutOff: false,
      error: null,
    }));
    this.#set([...this.#items, ...added]);
    this.#next();
  }

  pause(id: string): void {
    void this.#jobs.get(id)?.upload.abort();
    this.#change(id, { state: "paused", secondsLeft: null, isCutOff: false });
    this.#next();
  }

  /** Continues after a pause or a failure. */
  resume(id: string): void {
    this.#change(id, { state: "waiting", error: null });
    this.#next();
  }

  /** Also deletes what the server already has. */
  cancel(id: string): void {
    const job = this.#jobs.get(id);
    this.#jobs.delete(id);
    this.#set(this.#items.filter((item) => item.id !== id));
    // If this fails, the server deletes the upload later.
    if (job) void job.upload.abort(job.upload.url !== null).catch(() => {});
    this.#next();
  }

  dismiss(id: string): void {
    this.#jobs.delete(id);
    this.#set(this.#items.filter((item) => item.id !== id));
  }

  /** Stops uploading. The server keeps what it has for a while. */
  stop(): void {
    for (const { upload } of this.#jobs.values()) void upload.abort();
  }

  #next(): void {
    if (this.#items.some(isBusy)) return;
    const item = this.#items.find(({ state }) => state === "waiting");
    if (item) void this.#send(item);
  }

  async #send({ id, file }: UploadItem): Promise<void> {
    this.#change(id, { state: "sending" });
    const known = this.#jobs.get(id);
    const job = known ?? this.#job(id, file);
    this.#jobs.set(id, job);
    job.begunAt = 0;
    if (!known) {
      const previous = (await job.upload.findPreviousUploads().catch(() => [])).find(
        ({ uploadUrl }) => uploadUrl !== null && isAtNode(uploadUrl),
      );
      if (previous) {
        job.upload.resumeFromPreviousUpload(previous);
        this.#change(id, { isResumed: true });
      }
    }
    // People may have paused or canceled it in the meantime.
    if (this.#items.some((item) => item.id === id && item.state === "sending")) job.upload.start();
  }

  #job(id: string, file: File): Job {
    const node = originInUse();
    const upload = new Upload(file, {
      endpoint: atNode("/api/v1/uploads"),
      headers: { ...sessionHeaders },
      onBeforeRequest: (request) => {
        // Other nodes need the session's cookie too.
        if (hasMoved()) Object.assign(request.getUnderlyingObject(), { withCredentials: true });
      },
      metadata: { filename: file.name, filetype: file.type },
      retryDelays: pausesMs.map(spread),
      onAfterResponse: demandAnswer,
      onProgress: (sent) => this.#progress(id, sent),
      onSuccess: () => void this.#arrived(id),
      onShouldRetry: (error, attempt) => {
        const isCutOff = mayRetry(error, { attempt, node });
        this.#change(id, { isCutOff, secondsLeft: null });
        // The earlier speed says nothing about the new one.
        const job = this.#jobs.get(id);
        if (job) job.begunAt = 0;
        return isCutOff;
      },
      onError: (error) => void this.#broke(id, problemOf(error)),
    });
    return { upload, node, doubted: null, begunAt: 0, begunWith: 0 };
  }

  #progress(id: string, sent: number): void {
    const job = this.#jobs.get(id);
    const item = this.#items.find((each) => each.id === id);
    if (!job || item?.state !== "sending") return;
    const now = performance.now();
    if (job.begunAt === 0) Object.assign(job, { begunAt: now, begunWith: sent });
    const elapsed = (now - job.begunAt) / 1_000;
    const rate = (sent - job.begunWith) / elapsed;
    const secondsLeft = elapsed > 1.5 && rate > 0 ? Math.ceil((item.file.size - sent) / rate) : null;
    this.#change(id, { sent, secondsLeft, isCutOff: false });
  }

  async #arrived(id: string): Promise<void> {
    const job = this.#jobs.get(id);
    const item = this.#items.find((each) => each.id === id);
    if (!job || !item) return;
    this.#change(id, { state: "checking", sent: item.file.size, secondsLeft: null, isCutOff: false });
    const uploadId = job.upload.url?.split("/").at(-1) ?? "";
    try {
      await this.finish(uploadId, item.file, keyFor(item));
      forgetKey(item);
      this.#change(id, { state: "done" });
      const remembered = await job.upload.findPreviousUploads();
      for (const { urlStorageKey } of remembered)
        await defaultOptions.urlStorage?.removeUpload(urlStorageKey);
    } catch (error) {
      if (this.#beginAtOtherNode(id)) return;
      const mayBeGone = error instanceof CallError && (error.isPassing || error.code === uploadMissing);
      if (mayBeGone && job.doubted !== job.upload.url) {
        // The node that has the file may be down. In that case, the server says so now, and the file is sent again.
        job.doubted = job.upload.url;
        this.#change(id, { state: "sending" });
        job.upload.start();
        return;
      }
      if (isRefusal(error)) forgetKey(item);
      this.#fail(id, error);
    }
    this.#next();
  }

  /** Only one node has the upload. If that node is down, start again on another one. */
  async #broke(id: string, error: unknown): Promise<void> {
    const isGone = error instanceof CallError && error.status === 0 && (await findNode());
    if (!isGone || !this.#beginAtOtherNode(id)) this.#fail(id, error);
  }

  #beginAtOtherNode(id: string): boolean {
    const job = this.#jobs.get(id);
    const item = this.#items.find((each) => each.id === id);
    if (!job || !item || job.node === originInUse()) return false;
    this.#jobs.set(id, this.#job(id, item.file));
    this.#change(id, { state: "waiting", sent: 0, secondsLeft: null, isResumed: false, isCutOff: false });
    this.#next();
    return true;
  }

  #fail(id: string, error: unknown): void {
    this.#change(id, { state: "failed", secondsLeft: null, isCutOff: false, error });
    this.#next();
  }

  #change(id: string, change: Partial<UploadItem>): void {
    this.#set(this.#items.map((item) => (item.id === id ? { ...item, ...change } : item)));
  }

  #set(items: readonly UploadItem[]): void {
    this.#items = items;
    this.#listeners.notify();
  }
}

export interface Uploads {
  readonly queue: UploadQueue;
  readonly items: readonly UploadItem[];
  /** How many files are still on their way. */
  readonly pending: number;
}

/** The queue lives as long as the component. People are warned if they leave during an upload. */
export function useUploads(finish: Finish): Uploads {
  const kept = useRef<UploadQueue | null>(null);
  kept.current ??= new UploadQueue();
  const queue = kept.current;
  useEffect(() => {
    queue.finish = finish;
  });
  useEffect(() => () => abandon(queue), [queue]);
  const items = useSyncExternalStore(queue.subscribe, queue.items);
  const isUploading = items.some(isBusy);
  useEffect(() => {
    if (!isUploading) return;
    const ask = (event: BeforeUnloadEvent) => event.preventDefault();
    addEventListener("beforeunload", ask);
    return () => removeEventListener("beforeunload", ask);
  }, [isUploading]);
  const pending = items.filter(({ state }) => state !== "done" && state !== "failed").length;
  return { queue, items, pending };
}

/** Stops the uploads and says so in a toast, or a student could go on believing that the file has arrived. */
function abandon(queue: UploadQueue): void {
  queue.stop();
  const stopped = queue.items().filter(({ state }) => ["waiting", "sending", "paused"].includes(state));
  const [first] = stopped;
  if (first === undefined) return;
  toast(text("upload.abandoned", { name: first.file.name, count: stopped.length }), undefined, {
    stays: true,
  });
}
