/** The two kinds of columns that the store converts. */
import type { z } from "zod";
import type { Conversion } from "./conversion.ts";

/** A boolean, stored as 0 or 1. */
export const flagConversion: Conversion = {
  fromStored: (stored) => stored === 1,
  problemWith: (value) => (typeof value === "boolean" ? null : "not a boolean"),
};

/** Leaves out lengths, ranges, formats and refinements. */
const typesOnly: z.core.ParseContextInternal<z.core.$ZodIssue> = { skipChecks: true };

/**
 * An object or list, stored as text. Its types are checked when it's written, and it's stored and read exactly as given.
 * Limits are for inputs: a row must still be read, copied and merged after one was tightened. Unknown keys stay, because
 * a newer node may have written them.
 */
export function jsonConversion(schema: z.ZodType<object>): Conversion {
  return {
    fromStored: (stored) => JSON.parse(stored as string),
    problemWith(value) {
      const issue = schema.safeParse(value, typesOnly).error?.issues.find(isWrongType);
      return issue === undefined ? null : `${issue.code} at [${issue.path.join(", ")}]`;
    },
  };
}

function isWrongType(issue: z.core.$ZodIssue): boolean {
  if (issue.code === "invalid_union") return issue.errors.every((option) => option.some(isWrongType));
  return issue.code !== "unrecognized_keys";
}
