import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { nodeRemoved } from "./events.ts";
import { changing, groupOf, groupRefusals } from "./group.ts";
import { nodeIdField } from "./schema.ts";
import { operation } from "./tables.ts";

/** Permanently removes a node from the cluster. It's safe to repeat. */
export const removeNode = operation({
  name: "cluster.removeNode",
  summary: "Removes a node from the cluster. It can't rejoin with its old data.",
  kind: "command",
  input: z.strictObject({ nodeId: nodeIdField }),
  output: z.object({ nodeId: nodeIdField }),
  policy: hasRole("admin"),
  refusals: { ...groupRefusals, files_not_copied: "failed_precondition" },
  examples: [{ summary: "Remove a machine that no longer exists", input: { nodeId: "4f2a9c01d7e3" } }],
  async prepare({ input, services }) {
    const { cluster } = groupOf(services);
    const voters = cluster.view().nodes.filter(({ role }) => role === "voter");
    if (voters.length === 1 && voters[0]?.id === input.nodeId)
      throw new Refusal(
        "would_lose_quorum",
        "This is the last node and has all the school's data. To close the school, stop the node, then keep or delete its data folder.",
      );
    if ((await services.hasOnlyCopies?.(input.nodeId)) === true)
      throw new Refusal(
        "files_not_copied",
        "This node has files that no other node has yet. They are being copied. Try again in a few minutes. You can also stop the node and remove it now, but those files will be lost.",
      );
    await changing(() => cluster.removeMember(input.nodeId));
  },
  async handle({ input, tx, emit }) {
    // Its token must not admit it again with the same id.
    await tx.deleteFrom("cluster_join_tokens").where("node_id", "=", input.nodeId).execute();
    emit(nodeRemoved, { nodeId: input.nodeId });
    return { nodeId: input.nodeId };
  },
});
