/** Decides whether two answers from different transports are the same. */
import type { JsonValue } from "#base/json.ts";

/** Fields that differ in every call, whatever the transport. */
const ofTheCall =
  /^(requestId|transport|agent|address|device|place|token|.*Token|.*Link|secret|uri|recoveryCodes|url|challenge|options|readyIn)$/;

/** It signs the ids in a receipt, which are different in each school. */
const ofReceipt = /^Signature: [\w-]{43}$/m;

/** Removes what differs in every call, and empty fields, which proto and JSON express differently. */
export function cleaned(value: JsonValue): JsonValue {
  if (Array.isArray(value)) return value.map(cleaned);
  if (value === null || typeof value !== "object") return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([name, each]) => !ofTheCall.test(name) && each !== null && each !== undefined)
      .map(([name, each]): [string, JsonValue] => [name, cleaned(each ?? null)])
      .toSorted(([a], [b]) => (a < b ? -1 : 1)),
  );
}

export function isSame(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

/**
 * Replaces ids by the order in which they first appeared. Some transports handle uploads in different steps, so their
 * schools create different ids.
 */
export function createNamer(): (value: JsonValue) => JsonValue {
  const names = new Map<string, string>();
  const named = (id: string) => {
    const name = names.get(id) ?? `#${names.size + 1}`;
    names.set(id, name);
    return name;
  };
  const say = (value: JsonValue): JsonValue => {
    if (typeof value === "string")
      return value
        .replaceAll(/[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}/g, named)
        .replace(ofReceipt, "Signature: given");
    if (Array.isArray(value)) return value.map(say);
    if (value === null || typeof value !== "object") return value;
    return Object.fromEntries(
      Object.entries(value).map(([key, each]): [string, JsonValue] => [String(say(key)), say(each ?? null)]),
    );
  };
  return say;
}
