/**
 * Decides what a roster does with one record, by comparing three states: the file, Lyceum, and the last roster. What
 * someone changed by hand stays until the file changes too. That goes for being removed or added back as well.
 */
import { settle } from "#slices/identity/api.ts";
import type { Outcome } from "../schema.ts";
import type { Fields } from "../stored-values.ts";

export interface Decision {
  /** `same` needs no line. */
  readonly outcome: Exclude<Outcome, "invalid"> | "same";
  /** The record afterward. */
  readonly after: Fields;
  readonly reason: string | null;
}

export const areEqual = (one: Fields, other: Fields | null | undefined): boolean =>
  Object.entries(one).every(([name, value]) => other?.[name] === value);

const inWords = (text: string) => text.replace(/[A-Z]/g, (capital) => ` ${capital.toLowerCase()}`);

/** `here` is null if Lyceum has no such record, and `base` if no roster has had it. */
export function decide(file: Fields, here: Fields | null, base: Fields | null): Decision {
  if (here === null)
    return { outcome: file.status === "removed" ? "same" : "add", after: file, reason: null };
  const leave = (reason: string): Decision =>
    areEqual(file, base)
      ? { outcome: "same", after: here, reason: null }
      : { outcome: "kept", after: here, reason };
  if (here.role === "admin") return leave("A roster doesn't change admins.");
  if (base === null && here.status === "removed" && file.status === "active")
    return leave("Removed in Lyceum, so a roster doesn't bring it back.");

  const settled = Object.entries(file).map(([name, value]) => ({
    name,
    value,
    ...settle(value, here[name] ?? "", base?.[name] ?? null),
  }));
  const taken = settled.filter(({ takes }) => takes);
  if (taken.some(({ name, value }) => name === "status" && value === "removed"))
    return { outcome: "remove", after: { ...here, status: "removed" }, reason: null };
  if (taken.length > 0) {
    const changes = taken.map(({ name, value }) =>
      name === "status" ? "back in the roster" : `${inWords(name)}: ${here[name] ?? "none"} → ${value}`,
    );
    const after = { ...here, ...Object.fromEntries(taken.map(({ name, value }) => [name, value])) };
    return { outcome: "change", after, reason: changes.join("; ") };
  }
  if (base === null)
    return { outcome: "change", after: here, reason: "Already in Lyceum. It gets this external id." };
  if (settled.some(({ isKept }) => isKept))
    return {
      outcome: "kept",
      after: here,
      reason: "Changed in Lyceum since the last roster, so Lyceum's version stays.",
    };
  return leave("Lyceum already has this change.");
}
