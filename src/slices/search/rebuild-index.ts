import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { indexRebuildAsked } from "./events.ts";
import { operation } from "./tables.ts";

/**
 * Rebuilds the search index, if an admin has reason to doubt it. The request goes through the event log, so that each node
 * gets it, even if it is down now.
 */
export const rebuildIndex = operation({
  name: "search.rebuildIndex",
  summary: "Rebuilds the search index, on one node or on all. Searches find less until it's done.",
  kind: "command",
  input: z.strictObject({
    nodeId: z.string().max(64).optional().meta({
      description: "Rebuild only on this node, by its id from `cluster.getCluster`. Default: every node.",
    }),
  }),
  output: z
    .object({ nodes: z.int().meta({ description: "The number of nodes that are rebuilding their index." }) })
    .meta({ id: "IndexRebuild" }),
  policy: hasRole("admin"),
  prepare: async ({ services: { cluster } }) => ({
    nodeIds: cluster === null ? null : cluster.view().nodes.map(({ id }) => id),
  }),
  async handle({ input: { nodeId }, facts: { nodeIds }, emit }) {
    if (nodeId !== undefined && !nodeIds?.includes(nodeId))
      throw invalidField("nodeId", "The school has no node with this id. Leave it out for every node.");
    emit(indexRebuildAsked, { nodeId: nodeId ?? null });
    return { nodes: nodeId === undefined ? (nodeIds?.length ?? 1) : 1 };
  },
});
