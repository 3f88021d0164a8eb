/** Compares and merges two people's changes to a text. Pure functions. */
import { applyPatch, diffLines, structuredPatch } from "diff";

export interface DiffPart {
  readonly kind: "same" | "added" | "removed";
  readonly text: string;
  /** The index of the part, from 0. */
  readonly at: number;
}

/** The line-by-line difference between two texts. */
export function differences(from: string, to: string): DiffPart[] {
  return diffLines(from, to).map(({ added, removed, value }, at) => ({
    at,
    kind: added ? "added" : removed ? "removed" : "same",
    text: value,
  }));
}

/** Applies my changes to their text. Returns null if both changed the same lines. */
export function merged(base: string, mine: string, theirs: string): string | null {
  const patch = structuredPatch("page", "page", base, mine, "", "", { context: 1 });
  const result = applyPatch(theirs, patch, { fuzzFactor: 0 });
  return result === false ? null : result;
}
