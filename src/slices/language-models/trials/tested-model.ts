/** The chat model as trials get it. It's timed, and an outage is never taken for a mistake of the model. */
import { type Clock, systemClock } from "#base/clock.ts";
import { isOutage } from "#engines/language-models/breaker.ts";
import { type AboutModel, chatModel } from "#engines/language-models/chat-model.ts";
import { type ChatModel, type Complete, ModelFailure } from "#engines/language-models/port.ts";

/** The model can't be tested now. It isn't a `ModelFailure`, which a trial would count as a mistake. */
export class TestPaused extends Error {
  override readonly name = "TestPaused";
  readonly failure: ModelFailure;

  constructor(failure: ModelFailure) {
    super(failure.message);
    this.failure = failure;
  }
}

export class TestedModel {
  readonly chat: ChatModel;
  /** The time of all calls so far, without waiting in the queue. */
  workedMs = 0;
  readonly #complete: Complete;
  readonly #clock: Clock;
  #failure: ModelFailure | null = null;
  /** Whether that failure can be due to the request: it's too slow on this machine, or the server breaks on a picture. */
  #mayBeRequest = false;

  constructor(complete: Complete, about: AboutModel, clock = systemClock) {
    this.#complete = complete;
    this.#clock = clock;
    this.chat = chatModel(this.#watched.bind(this), about);
  }

  /** Loads the model, so that this isn't counted as its speed. Throws `TestPaused` if it doesn't answer. */
  async greet(signal: AbortSignal): Promise<void> {
    const messages = [{ role: "user", text: "Hello" }] as const;
    try {
      await Array.fromAsync(
        this.#complete({ system: "Be brief.", messages, tokensMax: 4, thinking: "none" }, signal),
      );
    } catch (error) {
      if (!(error instanceof ModelFailure)) throw error;
      if (error.kind !== "malformed" && error.kind !== "endless") throw new TestPaused(error);
    }
  }

  /** Throws `TestPaused` if the server has failed since the last call. Features often hide that, and carry on. */
  async requireNoOutage(signal: AbortSignal): Promise<void> {
    const failure = this.#failure;
    this.#failure = null;
    if (failure === null) return;
    if (!this.#mayBeRequest) throw new TestPaused(failure);
    // If the model still answers a greeting, the failure counts as a test result, not as an outage.
    await this.greet(signal);
  }

  async *#watched(...call: Parameters<Complete>): ReturnType<Complete> {
    let startedAt = this.#clock.monotonic();
    try {
      for await (const chunk of this.#complete(...call)) {
        if (chunk.type === "queued") startedAt = this.#clock.monotonic();
        yield chunk;
      }
    } catch (error) {
      if (error instanceof ModelFailure && isOutage(error)) {
        const hasPicture = call[0].messages.some((each) => each.role === "user" && each.images?.length);
        this.#failure = error;
        this.#mayBeRequest = error.kind === "slow" || (hasPicture && error.detail.startsWith("HTTP 500"));
      }
      throw error;
    } finally {
      this.workedMs += this.#clock.monotonic() - startedAt;
    }
  }
}
