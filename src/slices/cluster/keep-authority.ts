import { z } from "zod";
import { systemOnly } from "#kernel/declare/policy.ts";
import { operation } from "./tables.ts";

const theOnly = 1;

/**
 * Stores the sealed key of the cluster's authority on all nodes. Replaces an earlier one, because a cluster that is set
 * up again has a new authority.
 */
export const keepAuthority = operation({
  name: "cluster.keepAuthority",
  summary: "Stores the sealed key of the cluster's certificate authority.",
  kind: "command",
  input: z.strictObject({ sealed: z.string().min(1).max(20_000) }),
  output: z.object({}),
  policy: systemOnly,
  async handle({ input: { sealed }, tx }) {
    await tx
      .insertInto("cluster_authority")
      .values({ id: theOnly, sealed })
      .onConflict((conflict) => conflict.column("id").doUpdateSet({ sealed }))
      .execute();
    return {};
  },
});
