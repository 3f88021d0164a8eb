/** A student who behaves like the page: one live connection, and each answer sent until some node replies. */
import assert from "node:assert/strict";
import { WebSocket } from "ws";
import type { OutputOf } from "#app/client-types.ts";
import type { LiveMessage, LiveRequest } from "#kernel/live/protocol.ts";
import { until } from "./school.ts";

export interface SentAnswer {
  readonly position: number;
  readonly sequence: number;
  readonly response: { readonly text: string };
}

export class Student {
  /** In the order of their acknowledgments. `at` is when the first request was sent. */
  readonly acknowledged: { answer: SentAnswer; isCorrect: boolean; at: number; ms: number }[] = [];
  /** The digests of the page's live read. */
  readonly heard: (string | null)[] = [];
  attemptId = "";
  resent = 0;
  close = () => {};
  readonly #urls: readonly string[];
  readonly #headers: Record<string, string>;
  #node: number;
  #sums: number[] = [];

  constructor(urls: readonly string[], token: string, node: number) {
    this.#urls = urls;
    this.#headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
    this.#node = node;
  }

  /** Presses "Start" twice, and reads the questions. */
  async start(quizId: string, password: string): Promise<void> {
    const press = () => this.#ask<{ attemptId: string }>("start-attempt", { quizId, password });
    const [first, second] = await Promise.all([press(), press()]);
    assert.equal(first.code, undefined);
    assert.equal(first.attemptId, second.attemptId, "a student has two open attempts");
    this.attemptId = first.attemptId;
    const { questions } = await this.#ask<OutputOf<"quizzes.getAttempt">>(
      `get-attempt?attemptId=${this.attemptId}`,
    );
    this.#sums = questions.map(({ item }) =>
      (item.text.match(/\d+/g) ?? []).reduce((sum, each) => sum + Number(each), 0),
    );
    this.#watch(this.#node);
  }

  /** Whether any question is left. Each is answered only once, so that no later answer can hide a lost one. */
  get hasQuestions(): boolean {
    return this.acknowledged.length < this.#sums.length;
  }

  /** Answers the next question. Returns false if the time is up. */
  async answer(isCorrect: boolean): Promise<boolean> {
    const position = this.acknowledged.length;
    const text = String((this.#sums[position] ?? 0) + (isCorrect ? 0 : 1));
    const answer = { position, sequence: 2, response: { text } };
    const at = performance.now();
    const outcome = await this.save(answer);
    if (outcome === "attempt_time_up") return false;
    assert.equal(outcome, "saved");
    this.acknowledged.push({ answer, isCorrect, at, ms: performance.now() - at });
    return true;
  }

  /** Returns "saved", or the code of the refusal. */
  async save(answer: SentAnswer): Promise<string> {
    return (await this.#ask("save-answer", { ...answer, attemptId: this.attemptId })).code ?? "saved";
  }

  async submit(): Promise<void> {
    assert.equal((await this.#ask("submit-attempt", { attemptId: this.attemptId })).code, undefined);
  }

  /** The attempt in this node's own copy, once it's submitted. */
  reviewAt(url: string): Promise<OutputOf<"quizzes.reviewAttempt">> {
    return until("the attempt is submitted", async () => {
      const response = await fetch(`${url}/api/v1/quizzes/review-attempt?attemptId=${this.attemptId}`, {
        headers: this.#headers,
      });
      const review = (await response.json()) as OutputOf<"quizzes.reviewAttempt">;
      return response.ok && review.submittedAt !== null && review;
    });
  }

  #ask<Output>(path: string, input?: object): Promise<Output & { code?: string }> {
    return until(`a node answers ${path}`, async () => {
      try {
        const response = await fetch(`${this.#urls[this.#node % this.#urls.length]}/api/v1/quizzes/${path}`, {
          headers: this.#headers,
          ...(input && { method: "POST", body: JSON.stringify(input) }),
        });
        const output = (await response.json()) as Output & { code?: string };
        const position = response.headers.get("lyceum-position");
        if (position !== null) this.#headers["lyceum-position"] = position;
        if (response.status !== 503) return output;
      } catch {
        this.#node++;
      }
      this.resent++;
      return false;
    });
  }

  #watch(node: number): void {
    const socket = new WebSocket(`${this.#urls[node % this.#urls.length]}/api/v1/live`, {
      headers: this.#headers,
    });
    const request: LiveRequest = {
      position: this.#headers["lyceum-position"],
      watch: [
        {
          id: "1",
          read: "quizzes.getAttemptStatus",
          input: { attemptId: this.attemptId },
          digest: this.heard.at(-1) ?? "none",
        },
      ],
    };
    this.close = () => socket.removeAllListeners("close").terminate();
    socket.on("open", () => socket.send(JSON.stringify(request)));
    socket.on("message", (data) => {
      const message = JSON.parse(String(data)) as LiveMessage;
      if (message.type === "changed") this.heard.push(message.digest);
    });
    socket.on("error", () => socket.terminate());
    socket.on("close", () => {
      const timer = setTimeout(() => this.#watch(node + 1), 300 + Math.random() * 2_000);
      this.close = () => clearTimeout(timer);
    });
  }
}
