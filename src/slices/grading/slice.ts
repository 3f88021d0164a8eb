/** The scores that graders and tests give. See the README. */

import type { Slice } from "#kernel/declare/slice.ts";
import { migrations } from "./migrations.ts";
import { regradeRequestedNotification } from "./regrade-requests/notification.ts";
import { gradingTables } from "./tables.ts";

export const gradingSlice = {
  name: "grading",
  grpcService: "GradingService",
  uses: ["identity", "courses", "activities"],
  summary: "The scores that graders and tests give. The operations of each kind of work use them.",
  operations: [],
  migrations,
  tables: gradingTables,
  contributes: [regradeRequestedNotification],
} as const satisfies Slice;
