/** Checks bytes against their hash while they stream. */
import { createHash } from "node:crypto";
import { blobDamaged } from "../refusals.ts";
import type { Content } from "./port.ts";

/** The bytes to store, which fail before their end if they aren't the right ones. */
export async function checkedBytes({ open, sha256 }: Content): Promise<AsyncIterable<Uint8Array>> {
  return sha256 === null ? open() : verified(await open(), sha256);
}

/** Holds the last chunk back until the hash is right, so that no one ever gets a complete but damaged file. */
export async function* verified(
  source: AsyncIterable<Uint8Array>,
  sha256: string,
  onDamage: () => void = () => {},
): AsyncGenerator<Uint8Array> {
  const hash = createHash("sha256");
  let last: Uint8Array | null = null;
  for await (const chunk of source) {
    if (last !== null) yield last;
    hash.update(chunk);
    last = chunk;
  }
  if (hash.digest("hex") !== sha256) {
    onDamage();
    throw blobDamaged();
  }
  if (last !== null) yield last;
}
