import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import type { NodeKeys } from "#kernel/encryption/peer-keys.ts";
import { activateKey } from "#kernel/encryption/tables.ts";
import { knownNodes } from "#slices/cluster/api.ts";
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
    skipUnreachable: z.boolean().default(false).meta({
      description:
        "Go on without checking the nodes that are down. They need the key before they can work again.",
    }),
  }),
  output: z.object({ keyId: z.string() }),
  policy: hasRole("admin"),
  refusals: { key_not_copied: "failed_precondition", keys_not_checked: "failed_precondition" },
  examples: [{ summary: "Use the key that was added last", input: {} }],
  async prepare({ input, services, read }) {
    const keyId = services.masterKeyIds().findLast((id) => id === (input.keyId ?? id));
    if (keyId === undefined)
      throw invalidField(
        "keyId",
        "This key isn't in the master key file. Copy the new file to every node first.",
      );
    // A cluster's nodes are asked. Those on PostgreSQL name their keys in each heartbeat.
    const fleet = (await read(knownNodes)).map(({ name, isSilent, masterKeyIds }) => ({
      name,
      keyIds: isSilent ? null : masterKeyIds,
    }));
    const nodes = [...(await services.peerMasterKeys()), ...fleet];
    const lacking = nodes.filter(({ keyIds }) => keyIds !== null && !keyIds.includes(keyId));
    if (lacking.length > 0)
      throw new Refusal(
        "key_not_copied",
        `This key is missing on ${nodeNames(lacking)}. Copy the new file there, wait a few seconds, and try again.`,
      );
    const unreachable = nodes.filter(({ keyIds }) => keyIds === null);
    if (unreachable.length > 0 && !input.skipUnreachable)
      throw new Refusal(
        "keys_not_checked",
        `Can't check the keys on ${nodeNames(unreachable)}. Start or update every node, or add --skip-unreachable.`,
      );
    return { keyId };
  },
  async handle({ facts, tx, now }) {
    await activateKey(tx, facts.keyId, now);
    return facts;
  },
});

function nodeNames(nodes: readonly NodeKeys[]): string {
  return nodes.map(({ name }) => name).join(", ");
}
