import { z } from "zod";
import { addKey } from "#kernel/access/keyring.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { keysRotated } from "../events.ts";
import { operation } from "../tables.ts";

/**
 * Starts to use a new key for all tokens of the school. No one is signed out, because existing tokens work until they
 * expire.
 */
export const rotateKeys = operation({
  name: "identity.rotateKeys",
  summary: "Rotates the key that seals tokens. No one is signed out.",
  kind: "command",
  input: z.strictObject({}),
  output: z.object({ sealsFrom: z.int().meta({ description: "When the new key takes effect." }) }),
  policy: hasRole("admin"),
  examples: [{ summary: "The yearly rotation", input: {} }],
  async prepare({ services, now }) {
    return services.tokens.newKey(now);
  },
  async handle({ tx, facts, now, emit }) {
    const sealsFrom = await addKey(tx, facts, now);
    emit(keysRotated, {});
    return { sealsFrom };
  },
});
