/** Merges two accounts in one slice only, for the tests of what it keeps. */
import { systemRandom as random } from "#base/random.ts";
import type { AccountMerge } from "../declare/person-life.ts";
import type { Slice } from "../declare/slice.ts";
import { stepsOf } from "../declare/step.ts";

import { mergePerson } from "../person/person-merge.ts";
import type { TestKernel } from "../testing.ts";

export function mergeInSlice(
  { kernel: { store }, clock }: TestKernel,
  slice: Slice,
  accounts: Omit<AccountMerge, "by">,
): Promise<void> {
  const steps = stepsOf<never>({ store, clock, random });
  const merge = { ...accounts, by: "system" };
  return mergePerson({ slices: [slice], steps, merge, signal: new AbortController().signal }, async () => {});
}
