import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { activateKey } from "#kernel/encryption/tables.ts";
import { operation } from "./schema.ts";

/**
 * The second step of a rotation, after `lyceum master-key add`. New files, backups and private texts get this key, and
 * older ones are converted in the background. Keys never pass through here, only their ids.
 */
export const activateMasterKey = operation({
  name: "system.activateMasterKey",
  summary: "Encrypts with another master key from now on. Every node must have it in its key file.",
  kind: "command",
  input: z.strictObject({
    keyId: z
      .string()
      .regex(/^[0-9a-f]{16}$/, "A key's id has 16 hexadecimal digits.")
      .optional()
      .meta({
        description: "From `lyceum master-key add` or `lyceum doctor`. Default: the last key in the file.",
      }),
  }),
  output: z.object({ keyId: z.string() }),
  policy: hasRole("admin"),
  examples: [{ summary: "Use the key that was added last", input: {} }],
  async prepare({ input, services }) {
    const keyId = services.masterKeyIds().findLast((id) => id === (input.keyId ?? id));
    if (keyId === undefined)
      throw invalidField(
        "keyId",
        "This key isn't in the master key file. Copy the new file to every node first.",
      );
    return { keyId };
  },
  async handle({ facts, tx, now }) {
    await activateKey(tx, facts.keyId, now);
    return facts;
  },
});
