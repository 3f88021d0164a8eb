/** The search parameters of the merge page: the other account, which one to keep, and the running merge. */

export interface MergeAddress {
  readonly other?: string;
  /** Set if the account of this page is the one that goes away. */
  readonly ends?: "this";
  readonly merge?: string;
}

export function readMergeAddress(given: Readonly<Record<string, unknown>>): MergeAddress {
  return {
    ...(typeof given.other === "string" ? { other: given.other } : {}),
    ...(given.ends === "this" ? { ends: "this" } : {}),
    ...(typeof given.merge === "string" ? { merge: given.merge } : {}),
  };
}
