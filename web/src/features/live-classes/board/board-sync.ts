/**
 * Keeps an editor and the room's whiteboard the same. The person's own changes stay on the screen until the room has
 * answered. After that, the room's version counts, so a change that it refuses disappears again.
 */
import type { BoardChange, Shape } from "../classes.ts";

export interface DrawingSurface {
  shapes(): Shape[];
  /** Shows `shape` instead of the one with this id, or nothing. Returns it as `shapes` will list it. */
  replace(id: string, shape: Shape | null): Shape | null;
}

type Change = { [Field in "shapes" | "erased"]: BoardChange[Field][number][] };

/** A message to a room can have 16 kB and 1,000 values. */
const messageBytesMax = 15_000;
const changesPerMessageMax = 40;
/** A room ends connections that send more than 20 messages in a second. */
const pauseMs = 100;

/** Compares shapes, whatever the order of their fields. */
function fingerprint(shape: Shape | null | undefined): string {
  return shape ? JSON.stringify([shape.color, shape.size, shape.path, shape.text, shape.matrix]) : "";
}

export class BoardSync {
  readonly #surface: DrawingSurface;
  readonly #send: (change: Change) => Promise<unknown>;
  /** What the editor shows, and the room's shape that it was made from. They differ if the editor has rounded it. */
  readonly #shown = new Map<string, { readonly inEditor: string; readonly inRoom: string }>();
  /** Own changes that wait for their turn. Null erases. */
  readonly #unsent = new Map<string, Shape | null>();
  #sending: ReadonlySet<string> | null = null;
  #inRoom: readonly Shape[] = [];

  constructor(surface: DrawingSurface, send: (change: Change) => Promise<unknown>) {
    this.#surface = surface;
    this.#send = send;
  }

  /** Call this after the person has changed something. */
  edited(): void {
    const shapes = new Map(this.#surface.shapes().map((shape) => [shape.id, shape]));
    for (const id of new Set([...shapes.keys(), ...this.#shown.keys()])) {
      const now = fingerprint(shapes.get(id));
      if (now === (this.#shown.get(id)?.inEditor ?? "")) continue;
      this.#shown.set(id, { inEditor: now, inRoom: now });
      this.#unsent.set(id, shapes.get(id) ?? null);
    }
    if (this.#sending === null) void this.#sendAll();
  }

  /** Call this with all of the room's shapes when they have changed. */
  received(shapes: readonly Shape[]): void {
    this.#inRoom = shapes;
    const byId = new Map(shapes.map((shape) => [shape.id, shape]));
    for (const id of new Set([...byId.keys(), ...this.#shown.keys()])) {
      const inRoom = fingerprint(byId.get(id));
      if (this.#unsent.has(id) || this.#sending?.has(id) || inRoom === (this.#shown.get(id)?.inRoom ?? ""))
        continue;
      this.#shown.set(id, { inEditor: fingerprint(this.#surface.replace(id, byId.get(id) ?? null)), inRoom });
    }
  }

  async #sendAll(): Promise<void> {
    while (this.#unsent.size > 0) {
      const change = this.#nextChange();
      this.#sending = new Set([...change.erased, ...change.shapes.map(({ id }) => id)]);
      await this.#send(change);
      await new Promise((resolve) => setTimeout(resolve, pauseMs));
      this.#sending = null;
      this.received(this.#inRoom);
    }
  }

  #nextChange(): Change {
    const change: Change = { shapes: [], erased: [] };
    let bytes = 0;
    for (const [id, shape] of [...this.#unsent].slice(0, changesPerMessageMax)) {
      const isFirst = bytes === 0;
      bytes += new Blob([JSON.stringify(shape ?? id)]).size;
      if (bytes > messageBytesMax && !isFirst) break;
      this.#unsent.delete(id);
      if (shape === null) change.erased.push(id);
      // An oversized message would end the connection, so the path is cut. It's still too long for the room, which refuses it
      // with a reason.
      else
        change.shapes.push(
          bytes > messageBytesMax ? { ...shape, path: shape.path?.slice(0, messageBytesMax) } : shape,
        );
    }
    return change;
  }
}
