/** Runs a transaction again if that can help: after a conflict or a migration, and while the database is gone for a moment. */
import { setTimeout as sleep } from "node:timers/promises";
import { Busy } from "#engines/errors.ts";
import { hasCode, isConflict, isUnreachable, toStoreError } from "./failures.ts";
import { isOutdatedStatement } from "./prepared-statements.ts";

/** A command that has conflicted this often is refused as unavailable. */
export const commandAttemptsMax = 12;
const duplicatesMax = 3;
const backoffMsMax = 250;
/** Requests wait for the database during this much of an outage. Later ones are refused after one attempt. */
const outageMsMax = 3_000;

export class Retries {
  conflicts = 0;
  /** By `performance.now()`, because a test's clock doesn't move while we sleep. */
  #unreachableSince: number | null = null;

  /** Throws `Unavailable` for every temporary error. */
  async run<T>(attempt: () => Promise<T>): Promise<T> {
    let conflicts = 0;
    let duplicates = 0;
    let lostAt: number | null = null;
    for (let attempts = 1; ; attempts++) {
      try {
        const value = await attempt();
        this.#unreachableSince = null;
        return value;
      } catch (error) {
        const failure = toStoreError(error);
        // Two transactions that both found a key free can end in a unique violation (PostgreSQL's documentation, 13.5).
        // If it keeps coming, it's a bug.
        const isRace = hasCode(error, /^23505$/) && ++duplicates <= duplicatesMax;
        if (isRace || isConflict(error) || isOutdatedStatement(error)) {
          if (++conflicts === commandAttemptsMax)
            throw new Busy("Too many people are changing the same data at the same time.", {
              cause: error,
            });
          this.conflicts += 1;
        } else if (isUnreachable(failure)) {
          this.#unreachableSince ??= performance.now();
          // This transaction keeps its own start of the outage, because others may succeed and reset the shared one while it
          // keeps losing its connection.
          lostAt ??= this.#unreachableSince;
          if (performance.now() - lostAt > outageMsMax) throw failure;
        } else throw failure;
      }
      await sleep(Math.random() * Math.min(backoffMsMax, 2 ** attempts * 4));
    }
  }
}
