/**
 * What keeps the store from accepting commands: a disk that is full or fails. It is reported once, and a probe checks
 * from time to time whether commands work again. After a bug that violates an invariant, they stay refused until a restart.
 */
import { AssertionError } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import { Unavailable } from "../../errors.ts";
import type { SqliteLimits } from "./limits.ts";
import type { Report } from "./report.ts";

/** What a command or an entry was doing when it met a problem. */
export type Step = "command" | "log" | "commit" | "apply" | "checkpoint" | "probe";

export interface TroubleOptions {
  readonly clock: Clock;
  readonly limits: SqliteLimits;
  readonly report: Report;
  /** Commands are refused from now on. Called once until they are accepted again. */
  readonly onRefused: (unavailable: Unavailable) => void;
  /** Repairs what was left open. Rejects while that is impossible. */
  readonly mend: () => Promise<void>;
  readonly onMended: () => void;
  readonly position: () => number;
}

export class Trouble {
  readonly #options: TroubleOptions;
  #reason: string | null = null;
  #isFinal = false;
  #stopProbe: (() => void) | null = null;
  #probing: Promise<void> | null = null;
  #closing = false;

  constructor(options: TroubleOptions) {
    this.#options = options;
  }

  /** Why commands are refused, or null. */
  get reason(): string | null {
    return this.#reason;
  }

  /** Refuses commands because `step` failed, until the probe finds that they work again. */
  refuse(step: Step, error: unknown): void {
    if (error instanceof AssertionError) {
      this.giveUp(error);
      return;
    }
    const isNew = this.#reason === null;
    const reason = reasonOf(error);
    this.#reason = reason;
    if (isNew) {
      this.#options.report({
        level: "error",
        event: "commands-refused",
        message: `Changes are rejected: ${reason}. People can still read. The database checks automatically when it can accept changes again.`,
        facts: { reason, step },
      });
    }
    this.#options.onRefused(this.unavailable(error));
    if (this.#closing) return;
    this.#stopProbe ??= this.#options.clock.after(this.#options.limits.recoveryProbeMs, () => {
      this.#stopProbe = null;
      this.#probing = this.#probe();
    });
  }

  /** No probe can fix this: commands are refused until a restart. */
  giveUp(error: unknown): void {
    this.#stopProbe?.();
    this.#stopProbe = null;
    if (this.#isFinal) return;
    this.#isFinal = true;
    const what = error instanceof Error ? error.message : String(error);
    this.#reason = `the store found itself broken (${what})`;
    this.#options.onRefused(this.unavailable(error));
    this.#options.report({
      level: "error",
      event: "store-broken",
      message: `Changes are rejected until the server restarts, because the database found an error: ${what}. If this happens again after a restart, restore the latest backup or, in a cluster, remove this node and let it join again with an empty data folder.`,
      facts: {},
    });
  }

  unavailable(cause?: unknown): Unavailable {
    return new Unavailable(`changes are rejected right now: ${this.#reason ?? reasonOf(cause)}`, {
      retryAfterMs: this.#options.limits.recoveryProbeMs * 2,
      cause,
    });
  }

  async close(): Promise<void> {
    this.#closing = true;
    this.#stopProbe?.();
    await this.#probing;
    this.#stopProbe?.();
  }

  async #probe(): Promise<void> {
    const { mend, onMended, report, position } = this.#options;
    try {
      await mend();
    } catch (error) {
      this.refuse("probe", error);
      return;
    }
    if (this.#isFinal) return;
    this.#reason = null;
    report({
      level: "info",
      event: "commands-taken-again",
      message: "Changes are accepted again.",
      facts: { position: position() },
    });
    onMended();
  }
}

/** A few words on why commands are refused. */
function reasonOf(error: unknown): string {
  const { code, errcode, message } = (error ?? {}) as {
    code?: unknown;
    errcode?: unknown;
    message?: unknown;
  };
  if (code === "ENOSPC" || code === "EDQUOT" || errcode === 13) return "the disk is full";
  return `the disk can't be written to (${typeof message === "string" ? message : String(error)})`;
}
