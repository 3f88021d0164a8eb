/**
 * Lets the commands of a queue run one after the other, on all nodes. PostgreSQL notices conflicts by index page, and a class's
 * new rows are all on the same pages. So of two students who submit together, one would have to start again.
 *
 * The turn must come before the transaction's snapshot. LOCK is the only way to wait that takes none, so each queue is an empty
 * view. Turns only save work: transactions stay serializable, with a turn or without.
 */
import { crc32 } from "node:zlib";

/** Queues whose names have the same hash share a view. */
const viewCount = 32;
/** After this, a command runs without its turn, because the node that has it may be frozen. */
const turnWaitMsMax = 2_000;

const viewName = (number: number) => `store_queue_${number}`;

/** Creates the views that are missing. Replacing one would wait for its commands. */
export const queueViews = `do $$ declare name text; begin
  foreach name in array '{${Array.from({ length: viewCount }, (_, number) => viewName(number))}}'::text[] loop
    if to_regclass(name) is null then execute format('create view %I as select 1 as turn', name); end if;
  end loop;
end $$`;

/** SQL for the start of a transaction. It fails with 55P03 if the turn doesn't come. */
export function waitForTurn(queue: string): string {
  return `set local lock_timeout = ${turnWaitMsMax}; lock table ${viewName(crc32(queue) % viewCount)} in exclusive mode`;
}
