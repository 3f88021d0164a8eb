/** Everything that belongs to the search slice. */
import type { Slice } from "#kernel/declare/slice.ts";
import { embedPassages } from "./embed-passages.ts";
import { findSimilar } from "./find-similar.ts";
import { getCourseIndex } from "./get-course-index.ts";
import { getIndexState } from "./get-index-state.ts";
import { indexEvents } from "./index-events.ts";
import { readFiles, readScans } from "./read-files.ts";
import { readPassages } from "./read-passages.ts";
import { rebuildIndex } from "./rebuild-index.ts";
import { search } from "./search.ts";

export const searchSlice = {
  name: "search",
  grpcService: "SearchService",
  uses: ["courses"],
  summary: "Search in everything that you can see.",
  operations: [search, readPassages, findSimilar, getCourseIndex, getIndexState, rebuildIndex],
  staysOpen: [{ reason: "Search in other courses." }],
  migrations: [],
  withinSections: [
    {
      reason: "Each source decides who finds it.",
      only: [search, findSimilar, readPassages, getCourseIndex],
    },
  ],
  tables: {},
  subscribers: [indexEvents],
  nodeSchedules: [readFiles, readScans, embedPassages],
} as const satisfies Slice;
