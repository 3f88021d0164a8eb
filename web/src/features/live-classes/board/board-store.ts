/** The whiteboard as the room has it: read once, and then kept up to date by the room's events. */
import { read } from "../../../client/client.ts";
import { Listeners } from "../../../client/listeners.ts";
import type { BoardChange, Shape } from "../classes.ts";

const retryMs = 3_000;

export class BoardStore {
  readonly #classId: string;
  readonly #listeners = new Listeners();
  #shapes: readonly Shape[] | null = null;
  #revision = 0;
  #isStale = true;
  /** The events that have arrived while the board is being read. Null at other times. */
  #early: BoardChange[] | null = null;

  constructor(classId: string) {
    this.#classId = classId;
  }

  /** From back to front. Null until it's loaded. */
  readonly shapes = () => this.#shapes;

  /** The board only loads once someone looks at it. */
  readonly subscribe = (listener: () => void) => {
    const unsubscribe = this.#listeners.subscribe(listener);
    void this.#load();
    return unsubscribe;
  };

  readonly apply = (change: BoardChange): void => {
    if (this.#early !== null) this.#early.push(change);
    else if (!this.#isStale) this.#show([change]);
  };

  /** Call this when events were missed. */
  readonly invalidate = (): void => {
    this.#isStale = true;
    void this.#load();
  };

  async #load(): Promise<void> {
    if (!this.#isStale || this.#early !== null || this.#listeners.size === 0) return;
    const early: BoardChange[] = [];
    this.#early = early;
    this.#isStale = false;
    const board = await read("live-classes.getBoard", { classId: this.#classId }).catch(() => null);
    this.#early = null;
    if (board === null) {
      this.#isStale = true;
      setTimeout(() => void this.#load(), retryMs);
      return;
    }
    this.#shapes = JSON.parse(board.shapesJson);
    this.#revision = board.revision;
    this.#show(early);
    // More events may have been missed in the meantime.
    await this.#load();
  }

  #show(changes: readonly BoardChange[]): void {
    for (const { revision, shapes, erased } of changes) {
      if (revision <= this.#revision) continue;
      const changedIds = new Set([...erased, ...shapes.map(({ id }) => id)]);
      this.#shapes = [...(this.#shapes ?? []).filter(({ id }) => !changedIds.has(id)), ...shapes];
      this.#revision = revision;
    }
    this.#listeners.notify();
  }
}
