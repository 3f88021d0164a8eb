/** The value for a key that can be missing, such as an optional id. Undefined if there is no key, or no value for it. */
export function lookUp<Key, Value>(
  map: ReadonlyMap<Key, Value> | null | undefined,
  key: Key | null | undefined,
): Value | undefined {
  return key === null || key === undefined ? undefined : map?.get(key);
}
