/** The school's signature for receipts. It uses the master key, so it survives every key rotation. */
import type { Services } from "#kernel/declare/services.ts";
import type { Sign } from "./receipt.ts";

export function signerOf({ tokens }: Pick<Services, "tokens">): Sign {
  // The prefix keeps other keyed hashes of the school from being valid signatures.
  return (text) => tokens.fingerprint(`submission receipt\n${text}`);
}
