/**
 * How much of the log to keep although the state no longer needs it. Members that are a little behind then need no
 * snapshot.
 */

/** How many bytes had been written by the time of this entry. */
interface Mark {
  readonly index: number;
  readonly bytes: number;
}

export interface RetentionLimits {
  /** Bytes to keep for members that may come back: silent ones, and those that another leader looks after. */
  readonly logKeepBytes: number;
  /** Maximum bytes to keep for members that are catching up. */
  readonly logKeepBytesMax: number;
}

/** More marks make the limits more exact. */
const marksInKept = 64;

export class Retention {
  readonly #limits: RetentionLimits;
  /** Oldest first. */
  #marks: Mark[];
  readonly #bytesAtOpening: number;
  #bytes: number;
  readonly #pins = new Map<object, number>();

  /** `held`: the size of what the log already has, from `start` to `last`. */
  constructor(limits: RetentionLimits, held: { start: number; last: number; bytes: number }) {
    this.#limits = limits;
    this.#marks = [
      { index: held.start, bytes: 0 },
      { index: held.last, bytes: held.bytes },
    ];
    this.#bytes = held.bytes;
    this.#bytesAtOpening = held.bytes;
  }

  /** The log has reached `index`, after writing `bytes` in total since it was opened. */
  reached(index: number, bytes: number): void {
    this.#bytes = this.#bytesAtOpening + bytes;
    const newest = this.#marks.at(-1);
    if (newest !== undefined && newest.index > index)
      this.#marks = this.#marks.filter((mark) => mark.index < index);
    if (newest === undefined || this.#bytes - newest.bytes >= this.#limits.logKeepBytes / marksInKept) {
      this.#marks.push({ index, bytes: this.#bytes });
    }
    const second = this.#marks[1];
    if (second !== undefined && this.#bytes - second.bytes > this.#limits.logKeepBytesMax)
      this.#marks.shift();
  }

  /**
   * Keeps entries after `index` until the returned function is called, because someone is being sent what comes before.
   */
  pin(index: number): () => void {
    const key = {};
    this.#pins.set(key, index);
    return () => {
      this.#pins.delete(key);
    };
  }

  /**
   * How far the log may be trimmed if the state needs nothing up to `durable`. `lagging`: how far the active members
   * have the log.
   */
  trimIndex(durable: number, lagging: readonly number[]): number {
    const requested = Math.min(
      durable,
      this.#indexBefore(this.#limits.logKeepBytes),
      ...lagging,
      ...this.#pins.values(),
    );
    const bounded = Math.min(durable, this.#indexBefore(this.#limits.logKeepBytesMax));
    return Math.max(requested, bounded);
  }

  /** The newest marked entry that has at least `bytes` after it. */
  #indexBefore(bytes: number): number {
    return this.#marks.findLast((mark) => this.#bytes - mark.bytes >= bytes)?.index ?? 0;
  }
}
