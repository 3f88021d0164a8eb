import { operationFor } from "#kernel/declare/operation.ts";

/** Declares an operation of this slice, which has no tables. */
export const operation = operationFor<Record<never, never>>();
