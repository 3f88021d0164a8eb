import { z } from "zod";
import { anyone } from "#kernel/declare/policy.ts";
import { NodeAddress } from "./schema.ts";
import { operation } from "./tables.ts";

/** Returns the leader and the public addresses of all nodes, for clients. Empty if the data is in PostgreSQL. */
export const getLeader = operation({
  name: "cluster.getLeader",
  summary: "Returns the addresses of the school's nodes, and which one is the leader.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({
    leader: NodeAddress.nullable().meta({ description: "Null if there is no leader." }),
    nodes: z.array(NodeAddress),
  }),
  policy: anyone,
  underView: "open",
  whileClosed: "open",
  examples: [{ summary: "Find a node before the first request, or when one is down", input: {} }],
  async handle({ cluster }) {
    const nodes = (cluster?.view().nodes ?? []).map(({ id, isLeader, about }) => ({
      id,
      isLeader,
      httpUrl: about.httpUrl,
      grpcAddress: about.grpcAddress,
    }));
    return { leader: nodes.find(({ isLeader }) => isLeader) ?? null, nodes };
  },
});
