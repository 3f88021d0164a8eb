/**
 * Lets the reads of one page share a transaction. Beginning and ending one costs more than a read whose rows are in the
 * cache, and their statements then share round trips too.
 */
import { setImmediate as nextTurn } from "node:timers/promises";
import { present } from "#base/assert.ts";
import { currentCaller } from "#engines/caller.ts";
import type { Answer, Database } from "../port.ts";
import { hasCode, isConnectionLoss } from "./failures.ts";
import { isOutdatedStatement } from "./prepared-statements.ts";

type Work<T> = (database: Database) => Promise<T>;
type Read = <T>(work: Work<T>, atLeast: number) => Promise<Answer<T>>;

interface Group {
  readonly works: Work<unknown>[];
  /** For each read, the position that its snapshot must include. */
  readonly positions: number[];
  readonly answer: Promise<Answer<PromiseSettledResult<unknown>[]>>;
}

/** Like `read`, but one caller's reads in one turn of the event loop get one snapshot, which begins after all of them. */
export function sharingSnapshots(read: Read): Read {
  const gathering = new Map<string, Group>();

  function gather(caller: string): Group {
    const works: Work<unknown>[] = [];
    const positions: number[] = [];
    const answer = nextTurn().then(() => {
      gathering.delete(caller);
      return read(
        async (database) => {
          const results = await Promise.allSettled(works.map(async (work) => work(database)));
          for (const each of results)
            if (
              each.status === "rejected" &&
              (isConnectionLoss(each.reason) || isOutdatedStatement(each.reason))
            )
              throw each.reason;
          return results;
        },
        Math.max(...positions),
      );
    });
    gathering.set(caller, { works, positions, answer });
    return { works, positions, answer };
  }

  return async <T>(work: Work<T>, atLeast: number) => {
    const group = gathering.get(currentCaller()) ?? gather(currentCaller());
    const place = group.works.push(work) - 1;
    group.positions.push(atLeast);
    const { value: results, position } = await group.answer;
    const result = present(results[place], "each read has a result");
    if (result.status === "fulfilled") return { value: result.value as T, position };
    // Another read's statement has failed, and ended the transaction.
    if (hasCode(result.reason, /^(25P02|26000)$/)) return read(work, atLeast);
    throw result.reason;
  };
}
