/** A list in IndexedDB that all tabs share. Each person only sees their own records. */
import { createStore, del, delMany, promisifyRequest, set, type UseStore, values } from "idb-keyval";
import { useSyncExternalStore } from "react";
import { Listeners } from "../listeners.ts";
import { deviceOwner, onDeviceChange } from "./device.ts";

export interface DeviceRecord {
  /** Unique among the records of a person. */
  readonly id: string;
  readonly personId: string;
}

export class DeviceList<Item extends DeviceRecord> {
  readonly #name: string;
  readonly #store: UseStore;
  readonly #listeners = new Listeners();
  #otherTabs: BroadcastChannel | null = null;
  #items: readonly Item[] = [];
  #loadedFor: string | null = null;

  /** `name` is that of the database. It's only opened once the device has an owner. */
  constructor(name: string) {
    this.#name = name;
    this.#store = createStore(name, "records");
  }

  /** The owner's records as they were last loaded. */
  readonly items = (): readonly Item[] => this.#items;

  readonly subscribe = (listener: () => void): (() => void) => {
    const unsubscribe = this.#listeners.subscribe(listener);
    this.#follow();
    return unsubscribe;
  };

  /** The owner's records. */
  async load(): Promise<readonly Item[]> {
    const owner = deviceOwner();
    this.#loadedFor = owner;
    const all = owner === null ? [] : await values<Item>(this.#store);
    this.#items = all.filter(({ personId }) => personId === deviceOwner());
    this.#listeners.notify();
    return this.#items;
  }

  /** Resolves when it's on the disk. Rejects if the device is full. */
  async put(item: Item): Promise<void> {
    await set(storeKey(item), item, this.#store);
    await this.#changed();
  }

  /** Does nothing if the record has been removed, for example in another tab. Returns whether it's still there. */
  async update(item: DeviceRecord, changes: Partial<Item>): Promise<boolean> {
    const isThere = await this.#store("readwrite", async (store) => {
      const stored = await promisifyRequest<Item | undefined>(store.get(storeKey(item)));
      if (stored !== undefined) store.put({ ...stored, ...changes }, storeKey(item));
      await promisifyRequest(store.transaction);
      return stored !== undefined;
    });
    await this.#changed();
    return isThere;
  }

  async remove(item: DeviceRecord): Promise<void> {
    await del(storeKey(item), this.#store);
    await this.#changed();
  }

  /** Looks at the records of everyone who has used this device. */
  async removeWhere(isMeant: (item: Item) => boolean): Promise<void> {
    await delMany((await values<Item>(this.#store)).filter(isMeant).map(storeKey), this.#store);
    await this.#changed();
  }

  #follow(): void {
    if (this.#otherTabs !== null) return;
    // A store that can't be opened is like an empty one. Writing to it fails, and people are told then.
    const reload = () => void this.load().catch(() => {});
    this.#otherTabs = new BroadcastChannel(this.#name);
    this.#otherTabs.addEventListener("message", reload);
    onDeviceChange(() => deviceOwner() !== this.#loadedFor && reload());
    reload();
  }

  async #changed(): Promise<void> {
    this.#otherTabs?.postMessage(null);
    await this.load();
  }
}

export function useDeviceList<Item extends DeviceRecord>(list: DeviceList<Item>): readonly Item[] {
  return useSyncExternalStore(list.subscribe, list.items);
}

function storeKey({ personId, id }: DeviceRecord): string {
  return `${personId} ${id}`;
}
