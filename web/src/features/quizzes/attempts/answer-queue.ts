/**
 * The answers of an attempt on their way to the server. A change is kept on the device first, and sent until the server
 * confirms it. Its sequence is the server's time, so what was written last wins, also across devices.
 */
import type { ReadOutput } from "../../../client/contract.ts";
import { Listeners } from "../../../client/listeners.ts";

export type AnsweredQuestion = ReadOutput<"quizzes.getAttempt">["questions"][number];
export type Answer = Pick<
  AnsweredQuestion,
  "position" | "sequence" | "response" | "certainty" | "isFlagged"
> & {
  readonly removedFileIds?: string[];
};

export interface Entry {
  readonly answer: Answer;
  /** `waiting`: sending has failed, and will be tried again. */
  readonly state: "saved" | "saving" | "waiting" | "refused";
  readonly error?: unknown;
}

export interface QueueDependencies {
  /** `signal` may be aborted when a newer answer is sent. */
  send(answer: Answer, signal: AbortSignal): Promise<unknown>;
  /** Whether sending again can help. */
  isPassing(error: unknown): boolean;
  /** The unsent change on this device, which all its tabs share. */
  kept(position: number): Answer | undefined;
  keep(position: number, answer: Answer | undefined): void;
}

interface Sending {
  readonly sequence: number;
  readonly done: Promise<void>;
  readonly request: AbortController;
}

/** Short, because the clock is running. */
const retryMs = 1_500;

export class AnswerQueue {
  readonly #dependencies: QueueDependencies;
  readonly #listeners = new Listeners();
  readonly #timers = new Map<number, ReturnType<typeof setTimeout>>();
  /** By position: the newest request that is on its way. */
  readonly #sending = new Map<number, Sending>();
  /** The one request that is never aborted. On a slow network, someone who keeps typing would otherwise save nothing. */
  #spared: AbortSignal | null = null;
  #entries: readonly Entry[] = [];
  #isRetryPlanned = false;
  #retries = 0;

  constructor(dependencies: QueueDependencies) {
    this.#dependencies = dependencies;
  }

  /** By position. */
  readonly entries = (): readonly Entry[] => this.#entries;

  readonly subscribe = this.#listeners.subscribe;

  /** Takes in what the server has, and sends what is newer on this device. */
  adopt(questions: readonly (Answer & Pick<AnsweredQuestion, "result">)[]): void {
    for (const { position, sequence, response, certainty, isFlagged, result } of questions) {
      const isFinal = result?.triesLeft === 0;
      const kept = this.#dependencies.kept(position);
      const unsent = kept !== undefined && kept.sequence > sequence && !isFinal ? kept : undefined;
      const own = this.#entries[position];
      this.#dependencies.keep(position, unsent);
      if (
        own !== undefined &&
        own.state !== "refused" &&
        own.answer.sequence > (unsent?.sequence ?? sequence)
      )
        continue;
      if (unsent === undefined)
        this.#set({ answer: { position, sequence, response, certainty, isFlagged }, state: "saved" });
      else this.#set({ answer: result === null ? unsent : { ...unsent, certainty }, state: "saving" });
    }
    void this.flush();
  }

  /** Changes an answer at the server's time `at`. What follows within `delayMs` is sent with it. */
  change(
    position: number,
    fields: Partial<Answer>,
    { at, delayMs = 0 }: { readonly at: number; readonly delayMs?: number },
  ): void {
    const before = this.#entries[position];
    if (before === undefined) return;
    const answer = { ...before.answer, ...fields, sequence: Math.max(before.answer.sequence + 1, at) };
    this.#dependencies.keep(position, answer);
    this.#set({ answer, state: before.state === "waiting" ? "waiting" : "saving" });
    if (delayMs === 0) void this.#send(position);
    else this.#sendAfter(position, delayMs);
  }

  /** Sends everything now. Resolves with the entries when each is saved or has failed. */
  async flush(): Promise<readonly Entry[]> {
    await Promise.all(this.#entries.map((_, position) => this.#send(position)));
    return this.#entries;
  }

  /** A change never waits for the request before it, because on a busy server the time could be up by then. */
  #send(position: number): Promise<void> {
    clearTimeout(this.#timers.get(position));
    this.#timers.delete(position);
    const entry = this.#entries[position];
    if (entry === undefined || entry.state === "saved" || entry.state === "refused") return Promise.resolve();
    const { sequence } = entry.answer;
    const running = this.#sending.get(position);
    if (running?.sequence === sequence) return running.done;
    // A browser has only six connections, and the other questions need them.
    if (running?.request.signal !== this.#spared) running?.request.abort();
    const request = new AbortController();
    this.#spared ??= request.signal;
    const done = this.#deliver(entry.answer, request.signal);
    this.#sending.set(position, { sequence, done, request });
    return done;
  }

  async #deliver(sent: Answer, signal: AbortSignal): Promise<void> {
    const { position, sequence } = sent;
    const outcome = await this.#dependencies.send(sent, signal).then(
      () => ({ state: "saved" }) as const,
      (error: unknown) =>
        ({ state: this.#dependencies.isPassing(error) ? "waiting" : "refused", error }) as const,
    );
    if (this.#spared === signal) this.#spared = null;
    const entry = this.#entries[position];
    if (outcome.state === "saved" && this.#dependencies.kept(position)?.sequence === sequence)
      this.#dependencies.keep(position, undefined);
    // What counts is the outcome of the newer request.
    const newest = this.#sending.get(position);
    if (newest?.sequence !== sequence) return newest?.done;
    this.#sending.delete(position);
    if (entry === undefined || entry.state === "saved") return;
    // Only show "saved" or "refused" if that outcome is for the answer that is on the screen now.
    const applies = entry.answer.sequence === sequence || outcome.state === "waiting";
    this.#set({ answer: entry.answer, ...(applies ? outcome : { state: "saving" }) });
    if (outcome.state === "waiting") this.#planRetry();
    else if (outcome.state === "saved") for (const other of this.#waiting()) void this.#send(other);
  }

  /** The positions of the answers that failed and aren't on their way again. */
  #waiting(): number[] {
    return this.#entries.flatMap(({ state }, position) =>
      state === "waiting" && !this.#sending.has(position) ? position : [],
    );
  }

  /** One answer at a time. If a whole room retried all of them, it would be over its rate limit when the school is back. */
  #planRetry(): void {
    if (this.#isRetryPlanned) return;
    this.#isRetryPlanned = true;
    setTimeout(
      () => {
        this.#isRetryPlanned = false;
        const waiting = this.#waiting();
        const position = waiting[this.#retries++ % waiting.length];
        if (position === undefined) return;
        void this.#send(position);
        this.#planRetry();
      },
      retryMs * (0.5 + Math.random()),
    );
  }

  #sendAfter(position: number, delayMs: number): void {
    if (!this.#timers.has(position))
      this.#timers.set(
        position,
        setTimeout(() => void this.#send(position), delayMs),
      );
  }

  #set(entry: Entry): void {
    this.#entries = this.#entries.toSpliced(entry.answer.position, 1, entry);
    this.#listeners.notify();
  }
}
