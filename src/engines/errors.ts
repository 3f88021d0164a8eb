/** Errors that mean "not now, try again". Any engine may throw them. */

/** Not possible right now. Retrying with the same key is safe and may succeed. */
export class Unavailable extends Error {
  override readonly name = "Unavailable";
  /** When to try again, in milliseconds. */
  readonly retryAfterMs: number;

  constructor(message: string, options: { readonly retryAfterMs?: number; readonly cause?: unknown } = {}) {
    super(message, { cause: options.cause });
    this.retryAfterMs = options.retryAfterMs ?? 1_000;
  }
}

/** Others are using what this needs: connections, a queue, or the same rows. Nothing was done, and waiting is enough. */
export class Busy extends Unavailable {}

/** The database takes no connections. The store logs when that begins and ends, so background work doesn't. */
export class DatabaseDown extends Unavailable {}

/** This node has no space for a file. Another node may have. */
export class NoDiskSpace extends Unavailable {
  constructor() {
    super("There isn't enough disk space on the server for this file. Try again once there is.", {
      retryAfterMs: 30_000,
    });
  }
}

/** Commands run on another node: the one named, or one that is still to be elected. Nothing was done here. */
export class NotLeader extends Unavailable {
  readonly leaderId: string | null;

  constructor(
    leaderId: string | null,
    options: { readonly retryAfterMs?: number; readonly cause?: unknown } = {},
  ) {
    super(
      leaderId === null
        ? "the cluster has no leader right now; a new one is elected once most nodes can reach each other"
        : "another node is the leader",
      options,
    );
    this.leaderId = leaderId;
  }
}

/** The command may or may not be committed, because leadership was lost. Retrying with the same key settles it. */
export class OutcomeUnknown extends Unavailable {}
