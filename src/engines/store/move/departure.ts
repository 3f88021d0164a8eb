/** What a store offers so that its school can move to another one while people keep working. */
import { Unavailable } from "#engines/errors.ts";

/**
 * The school's latest move. The old database is `leaving` from the moment that it refuses changes, and `moved` once the
 * new one is open. The new one is `arriving` until then, and `arrived` afterwards. Only `arrived` can be used.
 */
export interface Move {
  /** The same in both databases. */
  readonly id: string;
  readonly state: "leaving" | "moved" | "arriving" | "arrived";
  /** The other database, for messages. */
  readonly place: string;
}

/** A row that was added, changed or deleted. */
export interface ChangedRow {
  readonly table: string;
  /** The values of its primary key, by column. */
  readonly key: Readonly<Record<string, string | number>>;
}

/** The old database's part in a move. */
export interface Departure {
  /** Records every change from now on. Ends an earlier recording. */
  record(moveId: string): Promise<void>;
  /** The changes since the last call. Throws `MoveRefused` if any may have been missed. */
  takeChanges(moveId: string): Promise<readonly ChangedRow[]>;
  /** Saves the move. When this resolves, no node commits anything else, until `reopen`. */
  close(move: Move): Promise<void>;
  /** Ends the recording and accepts changes again. Refuses if a move other than this one has closed the database. */
  reopen(moveId: string | null): Promise<void>;
}

/** A recording ends if no one takes its changes for this long, because the move was interrupted. */
export const recordingIdleMsMax = 10 * 60_000;

/** The move can't start or go on. The message says what to do. */
export class MoveRefused extends Error {
  override readonly name = "MoveRefused";
}

export const recordingLost = () =>
  new MoveRefused(
    "The school stopped recording its changes, because it was restarted or updated, or another move began. Run the command again.",
  );

export const movingMessage = "The school is moving to a new server. Try again in a moment.";
export const moving = () => new Unavailable(movingMessage, { retryAfterMs: 5_000 });
