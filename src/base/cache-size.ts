/**
 * Options for an `LRUCache` that holds up to this many entries and grows as they come. With its own option `max`, the
 * cache reserves room for all of them immediately, which costs every start time and memory.
 */
export const upToEntries = (entriesMax: number) => ({ maxSize: entriesMax, sizeCalculation: () => 1 });
