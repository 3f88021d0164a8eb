/** Search has no tables in the store. Its index is a file on each node. */
import { operationFor } from "#kernel/declare/operation.ts";

/** Declares an operation without tables. */
export const operation = operationFor<Record<never, never>>();
