// How a node's process is started. The stress tests use this too, so that they measure what people run.

/** Left alone, V8 reserves up to 128 MB for new objects and doesn't give it back. */
export const smallHeap = "--max-semi-space-size=8";

/** After one large block, such as for a password hash, glibc would keep that much memory for every thread. */
export const smallMalloc = {
  MALLOC_ARENA_MAX: "2",
  MALLOC_MMAP_THRESHOLD_: "1048576",
  MALLOC_TRIM_THRESHOLD_: "2097152",
};
