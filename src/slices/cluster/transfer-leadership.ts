import { z } from "zod";
import { hasRole } from "#kernel/declare/policy.ts";
import { changing, groupOf, groupRefusals } from "./group.ts";
import { nodeIdField } from "./schema.ts";
import { operation } from "./tables.ts";

/**
 * A node that has led for less than this has probably just received leadership, perhaps from this very command. The new
 * leader runs the rest of it and must not hand over again. This is longer than commands are retried.
 */
const justHandedOverMs = 15_000;

/**
 * Hands leadership to another node, for example before you turn a machine off. If that node already leads, nothing
 * changes, so it's safe to repeat.
 */
export const transferLeadership = operation({
  name: "cluster.transferLeadership",
  summary: "Makes another node the leader. Changes pause for a moment.",
  kind: "command",
  input: z.strictObject({
    nodeId: nodeIdField.nullable().meta({
      description:
        "The new leader. Null for any other voter, unless the leader changed within the last few seconds.",
    }),
  }),
  output: z.object({}),
  policy: hasRole("admin"),
  refusals: groupRefusals,
  examples: [
    { summary: "Make this node the leader", input: { nodeId: "4f2a9c01d7e3" } },
    { summary: "Replace the current leader", input: { nodeId: null } },
  ],
  async prepare({ input: { nodeId }, services, now }) {
    const { cluster } = groupOf(services);
    const { selfId, leaderSince } = cluster.view();
    const isDone =
      nodeId === null ? leaderSince !== null && now - leaderSince < justHandedOverMs : nodeId === selfId;
    if (!isDone) await changing(() => cluster.transferLeadership(nodeId));
  },
  handle: async () => ({}),
});
