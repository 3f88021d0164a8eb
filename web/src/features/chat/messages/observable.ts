import { Listeners } from "../../../client/listeners.ts";

/** A value for `useSyncExternalStore`. */
export class Observable<Value> {
  #value: Value;
  readonly #listeners = new Listeners();

  constructor(value: Value) {
    this.#value = value;
  }

  readonly current = (): Value => this.#value;

  readonly subscribe = this.#listeners.subscribe;

  protected set(value: Value): void {
    this.#value = value;
    this.#listeners.notify();
  }
}
