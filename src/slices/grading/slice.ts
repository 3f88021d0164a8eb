/** The scores that graders and tests give. See the README. */

import type { Slice } from "#kernel/declare/slice.ts";
import { migrations } from "./migrations.ts";
import { gradingTables } from "./tables.ts";

export const gradingSlice = {
  name: "grading",
  grpcService: "GradingService",
  uses: ["courses", "activities"],
  summary: "The scores that graders and tests give. The operations of each kind of work use them.",
  operations: [],
  migrations,
  tables: gradingTables,
} as const satisfies Slice;
