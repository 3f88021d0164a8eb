/** The cluster only has data about machines. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { ClusterTables } from "./tables.ts";

export const clusterPerson = personLifeFor<ClusterTables>()({
  tables: {
    cluster_nodes: "nobody",
    cluster_probes: "nobody",
    cluster_join_tokens: "nobody",
    cluster_authority: "nobody",
  },
});
