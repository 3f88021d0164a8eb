/**
 * What PostgreSQL's errors mean: run it again, try later, or a bug of ours. The moment matters more than the code.
 * Until a transaction has begun, only fixed SQL has run, so no error there is a bug, whichever server, pooler or
 * balancer it comes from.
 */
import pg from "pg";
import { Busy, DatabaseDown, OutcomeUnknown, Unavailable } from "#engines/errors.ts";
import { movingMessage } from "../move/departure.ts";

/** One connection broke while it was in use. That needn't be an outage, so it's logged like any other failure. */
class ConnectionLost extends Unavailable {}

/** The primary is gone, or isn't the primary anymore. Nothing was done, and another connection may have more luck. */
export function isUnreachable(error: unknown): boolean {
  return error instanceof DatabaseDown || error instanceof ConnectionLost;
}

const unreachable = "The database can't be reached right now.";
const allBusy = "All connections to the database are busy. Try again in a moment.";
const wrongPassword = "The database refuses Lyceum's password. It may have expired or been changed.";

/** Whether the same command may succeed if it runs again: after a serialization failure or a deadlock. */
export function isConflict(error: unknown): boolean {
  return hasCode(error, /^(40001|40P01)$/);
}

/** Whether `error`, or the error behind it, has a matching SQLSTATE (PostgreSQL's documentation, appendix A). */
export function hasCode(error: unknown, pattern: RegExp): boolean {
  const original = error instanceof Unavailable ? error.cause : error;
  return original instanceof pg.DatabaseError && pattern.test(original.code ?? "");
}

/** Whether the connection can't be used anymore. Then the result of a running COMMIT is unknown. */
export function isConnectionLoss(error: unknown): boolean {
  if (isUnreachable(error)) return true;
  if (error instanceof Unavailable) return isConnectionLoss(error.cause);
  if (error instanceof pg.DatabaseError) return hasCode(error, /^(08|57P|25P0[34])/);
  if (!(error instanceof Error)) return false;
  // Errors of sockets name a system call. Those of `pg` only have a message.
  return (
    ("syscall" in error && !("path" in error)) ||
    /^(Connection terminated|Client has encountered a connection error|Client was closed|Query read timeout|This socket has been ended)/.test(
      error.message,
    )
  );
}

/** The error for anything that goes wrong while we connect or begin a transaction. */
export function failureToBegin(cause: unknown): Unavailable {
  const message = cause instanceof Error ? cause.message : "";
  // PgBouncer reports everything as 08P01, so only its words tell.
  if (hasCode(cause, /^28/) || /authentication failed|password/i.test(message))
    return new Unavailable(wrongPassword, { retryAfterMs: 30_000, cause });
  if (
    hasCode(cause, /^53300$/) ||
    /^(timeout exceeded when trying|no more connections|query_wait_timeout)/.test(message)
  )
    return new Busy(allBusy, { retryAfterMs: 2_000, cause });
  if (hasCode(cause, /^(0A000|25006|55000)$/)) return notPrimary(cause);
  return new DatabaseDown(unreachable, { retryAfterMs: 2_000, cause });
}

/** For a standby that answers in place of the primary, as it can during a failover. */
export function notPrimary(cause?: unknown): DatabaseDown {
  return new DatabaseDown("The database has no primary server right now. Try again in a moment.", {
    retryAfterMs: 2_000,
    cause,
  });
}

/** What the log says about an outage. Only the host, because the URL has the password. */
export function outageFacts(url: string): { readonly address: string | undefined; readonly remedy: string } {
  return {
    address: URL.parse(url)?.host,
    remedy: "Check PostgreSQL, the network and database-url. Lyceum reconnects by itself.",
  };
}

/** The error for a COMMIT that the database neither confirmed nor refused. */
export function unknownCommit(cause: unknown): OutcomeUnknown {
  return new OutcomeUnknown(
    "The connection to the database was lost while your change was being saved, so it's unknown whether it was saved. " +
      "Send it again with the same idempotency key. Without a key, check first.",
    { retryAfterMs: 2_000, cause },
  );
}

/** Turns temporary errors into `Unavailable` and returns any other error unchanged. */
export function toStoreError(error: unknown): unknown {
  if (error instanceof Unavailable) return error;
  if (isConnectionLoss(error)) return new ConnectionLost(unreachable, { retryAfterMs: 2_000, cause: error });
  if (hasCode(error, /^(55P03|40)/))
    return new Busy("The database is busy with other changes to the same data.", { cause: error });
  const reason = temporary.find(([pattern]) => hasCode(error, pattern));
  return reason === undefined ? error : new Unavailable(reason[1], { retryAfterMs: reason[2], cause: error });
}

/** Our own SQLSTATE, for a database that the school is moving away from. */
export const movingCode = "LY001";

/** Error classes that go away, or that an admin can fix. */
const temporary: readonly (readonly [pattern: RegExp, message: string, retryAfterMs: number])[] = [
  [new RegExp(movingCode), movingMessage, 5_000],
  [/^53100$/, "The database's disk is full. Nothing can be changed until there is space.", 30_000],
  [/^53/, "The database has run out of memory or connections.", 5_000],
  [/^57/, "This took longer than the database allows.", 5_000],
  [/^25006$/, "The database is read-only right now, so nothing can be changed.", 5_000],
  [/^58/, "The database's machine has a problem. See its log.", 30_000],
];
