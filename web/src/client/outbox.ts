/**
 * Work that is sent in the background, one entry after the other. Offline work, chat messages and graders' notes each have
 * an outbox, and only say where their entries wait and how one is sent.
 */
import { isRefusal } from "./client.ts";
import { Listeners } from "./listeners.ts";
import { askIfSignedOut } from "./session.ts";

export interface Problem {
  readonly code: string;
  readonly message: string;
}

export interface Queued {
  /** The idempotency key. */
  readonly key: string;
  /** Why it waits for a person's decision. Later entries go on without it. */
  readonly problem: (Problem & { readonly isRefusal: boolean }) | null;
}

interface OutboxSpec<Entry> {
  /** A `LocalList` or a `DeviceList`. */
  readonly list: {
    load(): Promise<readonly Entry[]> | readonly Entry[];
    update(entry: Entry, changes: Pick<Queued, "problem">): unknown;
  };
  /** For a list that tabs share: the name of a lock, so that one tab sends at a time. */
  readonly lock?: string;
  /** The entries that can go now, in order. Default: the whole list. */
  ready?(entries: readonly Entry[]): readonly Entry[];
  /** Asked before each entry. False ends the run. */
  maySend?(): Promise<boolean>;
  /** Sends it, then removes it or marks it as sent. Returns false if it wasn't sent after all. */
  send(entry: Entry): Promise<boolean>;
  /** Null for an error that should only end the run, so that the next run tries the entry again. */
  problemOf(error: unknown): Problem | null;
}

interface Run<Entry> {
  readonly sent: readonly Entry[];
  readonly wasInterrupted: boolean;
}

export class Outbox<Entry extends Queued> {
  readonly #spec: OutboxSpec<Entry>;
  #running: Promise<unknown> = Promise.resolve();

  constructor(spec: OutboxSpec<Entry>) {
    this.#spec = spec;
  }

  /** The ones among `entries` that a run would try. */
  sendable(entries: readonly Entry[]): Entry[] {
    return (this.#spec.ready?.(entries) ?? entries).filter(({ problem }) => problem === null);
  }

  /** Tries each entry once, after any earlier run has ended. */
  sendAll(): Promise<Run<Entry>> {
    const { lock } = this.#spec;
    if (lock !== undefined) return navigator.locks.request(lock, () => this.#run());
    const run = this.#running.then(() => this.#run());
    this.#running = run;
    return run;
  }

  async #run(): Promise<Run<Entry>> {
    const sent: Entry[] = [];
    const tried = new Set<string>();
    try {
      for (;;) {
        const entry = this.sendable(await this.#spec.list.load()).find(({ key }) => !tried.has(key));
        if (entry === undefined || (await this.#spec.maySend?.()) === false)
          return { sent, wasInterrupted: false };
        tried.add(entry.key);
        if (await this.#send(entry)) sent.push(entry);
      }
    } catch (error) {
      askIfSignedOut(error);
      return { sent, wasInterrupted: true };
    }
  }

  async #send(entry: Entry): Promise<boolean> {
    try {
      return await this.#spec.send(entry);
    } catch (error) {
      const problem = this.#spec.problemOf(error);
      if (problem === null) throw error;
      askIfSignedOut(error);
      await this.#spec.list.update(entry, { problem: { ...problem, isRefusal: isRefusal(error) } });
      return false;
    }
  }
}

/** The state of a new entry. */
export function queued(): Queued {
  return { key: crypto.randomUUID(), problem: null };
}

/**
 * The state for another try. A refused entry gets a new key, or it would get the same refusal. After other errors the key stays,
 * because the entry may have arrived.
 */
export function requeued({ key, problem }: Queued): Queued {
  return problem?.isRefusal ? queued() : { key, problem: null };
}

interface EntryStorage<Entry> {
  read(): readonly Entry[];
  write(entries: readonly Entry[]): void;
}

/** Entries that a page shows as soon as they change. They end with the page, unless they have a `storage`. */
export class LocalList<Entry extends Queued> {
  readonly #storage: EntryStorage<Entry> | undefined;
  readonly #listeners = new Listeners();
  #items: readonly Entry[] = [];

  constructor(storage?: EntryStorage<Entry>) {
    this.#storage = storage;
  }

  readonly items = (): readonly Entry[] => this.#items;

  readonly subscribe = this.#listeners.subscribe;

  /** Includes what other tabs have stored. */
  load(): readonly Entry[] {
    this.#items = this.#storage?.read() ?? this.#items;
    this.#listeners.notify();
    return this.#items;
  }

  add(entry: Entry): void {
    this.#set([...this.load(), entry]);
  }

  /** Like `remove`, this does nothing if the entry has been given another key since. */
  update({ key }: Entry, changes: Partial<Entry>): void {
    this.#set(this.load().map((each) => (each.key === key ? { ...each, ...changes } : each)));
  }

  remove({ key }: Entry): void {
    this.#set(this.load().filter((each) => each.key !== key));
  }

  #set(entries: readonly Entry[]): void {
    this.#items = entries;
    this.#storage?.write(entries);
    this.#listeners.notify();
  }
}
