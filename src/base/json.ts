/** JSON values are the only values that cross a transport or `call()`. */

export type JsonValue = string | number | boolean | null | JsonValue[] | { [name: string]: JsonValue };
export type JsonObject = { [name: string]: JsonValue };

/** An object on its way to `JSON.stringify`, which also takes read-only lists and leaves out undefined fields. */
export type Serializable = { readonly [name: string]: SerializableValue | undefined };
type SerializableValue = string | number | boolean | null | readonly SerializableValue[] | Serializable;

/** JSON text with sorted fields, so that equal values have equal hashes. */
export function canonicalJson(value: unknown): string {
  return JSON.stringify(value, (_name, field: unknown) =>
    field !== null && typeof field === "object" && !Array.isArray(field)
      ? Object.fromEntries(Object.entries(field).sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0)))
      : field,
  );
}

/** Whether this is an object with fields, and not null or a list. */
export function isJsonObject(value: JsonValue | undefined): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Whether two values would be stored as the same JSON, apart from the order of fields. */
export function isSameJson(one: unknown, other: unknown): boolean {
  return canonicalJson(one) === canonicalJson(other);
}

/** A copy of `value` after `change` has replaced ids anywhere in its JSON text. */
export function replacedInJson<Value>(value: Value, change: (json: string) => string): Value {
  return JSON.parse(change(JSON.stringify(value)));
}
