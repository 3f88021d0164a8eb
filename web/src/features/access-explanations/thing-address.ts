/** Finds the thing that an address of the school leads to. */

/** The search parameters of the access page. */
export interface AccessAddress {
  readonly kind?: string;
  readonly id?: string;
  readonly person?: string;
}

export function accessAddress(given: Readonly<Record<string, unknown>>): AccessAddress {
  const { kind } = given;
  return {
    ...(typeof kind !== "string" || typeof given.id !== "string" ? {} : { kind, id: given.id }),
    ...(typeof given.person === "string" ? { person: given.person } : {}),
  };
}

const uuids = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g;

/** Returns null if access to this address can't be explained. */
export function thingAt(
  address: string,
  things: ReadonlyMap<string, { readonly beforeId?: string }>,
): { readonly kind: string; readonly id: string } | null {
  const lower = address.toLowerCase();
  // The last id first: the address of a material begins with that of its course.
  for (const { 0: id, index } of [...lower.matchAll(uuids)].reverse())
    for (const [kind, { beforeId }] of things)
      if (beforeId !== undefined && lower.endsWith(beforeId, index)) return { kind, id };
  return null;
}
