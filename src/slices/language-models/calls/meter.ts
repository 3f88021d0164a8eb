/** Charges and records the calls of one answer. */

import { isOutage } from "#engines/language-models/breaker.ts";
import { costOf } from "#engines/language-models/cost.ts";
import {
  type Complete,
  type Completion,
  ModelFailure,
  thoughtTokensOf,
  type Usage,
} from "#engines/language-models/port.ts";
import { toFailure } from "#kernel/declare/errors.ts";
import type { StreamContext } from "#kernel/declare/stream.ts";
import { recordedLengthMax } from "../schema.ts";
import type { Server } from "../servers/servers.ts";
import { beginCall } from "./begin-call.ts";
import { countPlaceholders } from "./redactor.ts";
import { settleCall } from "./settle-call.ts";
import type { Charge } from "./usage.ts";

/** English has about four bytes per token. We assume fewer, because a reservation should be too high, not too low. */
const bytesPerToken = 2;
/** About what providers count for a slide. */
const tokensPerImage = 1_500;
/** A retried stream calls the model again, so it pays again. */
const everyTime = { repeatsOnRetry: true };

interface MeterOptions {
  readonly command: StreamContext<never, unknown>["command"];
  readonly account: Pick<Charge, "person" | "course" | "day" | "isBatch">;
  readonly purpose: string;
  readonly keepsText: () => boolean;
}

interface Call {
  readonly prompt: string;
  readonly text: string;
  readonly removed: number;
  readonly cost: number;
}

/** However many calls an answer takes, it counts as one. */
export function createMeter({ command, account, purpose, keepsText }: MeterOptions) {
  /** Calls that have begun, without those that the server turned away. */
  let calls = 0;
  let spent = 0;
  let previous: Promise<unknown> = Promise.resolve();

  async function charge(
    { kind, url, name, isHosted }: Server,
    { prompt, text, removed, cost }: Call,
  ): Promise<void> {
    const answers = calls === 0 ? 1 : 0;
    if (answers > 0 || cost > 0 || isHosted) {
      const kept = keepsText() ? text.slice(-recordedLengthMax).toWellFormed().replaceAll("\0", "") : null;
      const record = isHosted
        ? {
            sent: {
              kind,
              host: new URL(url).host,
              name,
              purpose,
              prompt,
              characters: text.length,
              removed,
              text: kept,
            },
          }
        : {};
      const beginning = command(beginCall, { ...account, answers, cost, ...record }, everyTime);
      // A job lets this error through, so that it's retried later. If it treated the error as a model failure, it would finish
      // without the model.
      const begun = await (account.isBatch ? beginning : beginning.catch(nullIfUnavailable));
      // Without a leader nothing can be counted, so nothing is sent.
      if (begun === null) throw new ModelFailure("down");
      if (!begun.isAllowed) throw new ModelFailure(begun.isOwnBudgetSpent ? "own_budget" : "not_allowed");
    }
    calls++;
  }

  /** Stages can call in parallel, and only the first call may count the answer. */
  function inTurn(work: () => Promise<void>): Promise<void> {
    const done = previous.then(work);
    previous = Promise.allSettled([done]);
    return done;
  }

  /** Must succeed before anything is sent. Throws `ModelFailure`. */
  const begin = (server: Server, call: Call) => inTurn(() => charge(server, call));

  const settle = (cost: number, isTurnedAway: boolean) =>
    inTurn(async () => {
      if (isTurnedAway) calls--;
      const answers = calls === 0 ? -1 : 0;
      if (answers !== 0 || cost !== 0)
        await command(settleCall, { ...account, answers, cost }, everyTime).catch(nullIfUnavailable);
    });

  /** A call that is canceled or cut off after the queue costs its whole reservation: the provider may have finished it. */
  function metered(server: Server, complete: Complete): Complete {
    return async function* (completion, signal) {
      signal.throwIfAborted();
      const text = textOf(completion);
      const images = completion.messages.flatMap((each) => (each.role === "user" ? (each.images ?? []) : []));
      let usage: Usage = {
        inputTokens: tokensIn(text) + images.length * tokensPerImage,
        outputTokens: completion.tokensMax + thoughtTokensOf(completion).usual,
      };
      const cost = costOf(server, usage);
      await begin(server, { prompt: completion.prompt ?? "", text, removed: countPlaceholders(text), cost });
      let hasStarted = false;
      let isQueued = false;
      let isFree = false;
      let isTurnedAway = false;
      try {
        for await (const chunk of complete(completion, signal)) {
          isQueued = chunk.type === "queued" && chunk.place > 0;
          hasStarted ||= chunk.type !== "queued";
          if (chunk.type === "thought")
            usage = { ...usage, outputTokens: usage.outputTokens + tokensIn(chunk.text) };
          if (chunk.type === "end") usage = chunk.usage ?? usage;
          yield chunk;
        }
      } catch (error) {
        if (!hasStarted && error instanceof ModelFailure) {
          isTurnedAway = error.kind === "busy" || (isOutage(error) && error.kind !== "slow");
          // A rejected request still counts as an answer, or someone could send them without end.
          isFree = isTurnedAway || error.kind === "rejected" || error.kind === "too_long";
        }
        throw error;
      } finally {
        const final = isFree || isQueued ? 0 : costOf(server, usage);
        spent += final;
        await settle(final - cost, isTurnedAway);
      }
    };
  }

  return { begin, metered, spent: () => spent };
}

function textOf({ system, messages, tools = [] }: Completion): string {
  const turns = messages.flatMap((message) => [
    message.text,
    ...(message.role === "assistant" ? (message.toolCalls ?? []).map(({ input }) => input) : []),
  ]);
  return [system, ...tools.map((tool) => JSON.stringify(tool)), ...turns].join("\n\n");
}

function tokensIn(text: string): number {
  return Buffer.byteLength(text) / bytesPerToken;
}

function nullIfUnavailable(error: unknown): null {
  if (toFailure(error).kind === "unavailable") return null;
  throw error;
}
