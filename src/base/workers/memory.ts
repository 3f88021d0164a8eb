/**
 * Keeps this process within its setting `memory`. V8's own limit would end the process, and with it everyone's work. So
 * this one sizes the caches, collects garbage early, and says when to refuse what would need more.
 */
import { getHeapStatistics, setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

const mebibyte = 1024 ** 2;
/** What a process has besides its objects: Node itself, SQLite's pages and threads. */
const fixedBytes = 160 * mebibyte;
/**
 * If live objects still fill this share of the heap's room after a collection, memory counts as short: too little is left for
 * garbage.
 */
const fullShare = 0.8;
/** A garbage collection pauses the process, so the next one waits this many times as long as the last one took. */
const restFactor = 10;

export interface Heap {
  /** The size of all objects and buffers, including garbage that hasn't been collected yet. */
  usedBytes(): number;
  collect(): void;
  /** Milliseconds from any start. */
  now(): number;
}

interface Cache {
  clear(): void;
}

/** Holds a heap within `roomBytes`, for as long as someone keeps asking `isShort`. */
export class HeapLimit {
  readonly #roomBytes: number;
  readonly #heap: Heap;
  readonly #onShort: () => void;
  readonly #caches: Cache[] = [];
  #isShort = false;
  #restsUntil = 0;

  constructor(roomBytes: number, heap: Heap, onShort: () => void) {
    this.#roomBytes = roomBytes;
    this.#heap = heap;
    this.#onShort = onShort;
  }

  add(cache: Cache): void {
    this.#caches.push(cache);
  }

  /** If the room is used up, this frees garbage, and then the caches. True if that wasn't enough. */
  isShort(): boolean {
    const heap = this.#heap;
    const isFull = () => heap.usedBytes() > fullShare * this.#roomBytes;
    const began = heap.now();
    if (began < this.#restsUntil) return this.#isShort;
    if (!this.#isShort && heap.usedBytes() <= this.#roomBytes) return false;
    heap.collect();
    if (isFull()) {
      for (const cache of this.#caches) cache.clear();
      heap.collect();
    }
    const wasShort = this.#isShort;
    this.#isShort = isFull();
    this.#restsUntil = heap.now() + restFactor * (heap.now() - began);
    if (this.#isShort && !wasShort) this.#onShort();
    return this.#isShort;
  }
}

const ownHeap: Heap = {
  usedBytes() {
    const { used_heap_size: objects, external_memory: buffers } = getHeapStatistics();
    return objects + buffers;
  },
  collect() {
    setFlagsFromString("--expose-gc");
    runInNewContext("gc()");
    setFlagsFromString("--no-expose-gc");
  },
  now: () => performance.now(),
};

/** The memory of this process, which caches are sized by. This default is for commands and tests, which set no limit. */
let processBytes = 1024 * mebibyte;
let limit: HeapLimit | null = null;

/** Call it once, after the server's code is loaded and before any cache is created. */
export function limitMemory(mebibytes: number, onShort: () => void): void {
  processBytes = mebibytes * mebibyte;
  const roomBytes = Math.min(processBytes - fixedBytes, fullShare * getHeapStatistics().heap_size_limit);
  limit = new HeapLimit(roomBytes, ownHeap, onShort);
  // By default, V8 lets garbage grow to three times the live objects. The flag is set here, because on the command line it would
  // invalidate the compile cache.
  setFlagsFromString("--heap-growing-percent=50");
}

/** Creates a cache with this share of the process's memory. It's emptied when memory is short. */
export function cacheWithShare<Made extends Cache>(share: number, create: (bytesMax: number) => Made): Made {
  const cache = create(Math.floor(share * processBytes));
  limit?.add(cache);
  return cache;
}

/**
 * Whether the process is at its memory limit. The call also frees memory if needed, which is what enforces the limit, so make it
 * before all work.
 */
export function isMemoryShort(): boolean {
  return limit?.isShort() ?? false;
}
