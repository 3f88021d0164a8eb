/** The group behind the operations: what to do if there is none, and its refusals in our form. */
import { NotLeader } from "#engines/errors.ts";
import { type Cluster, RaftRefused } from "#engines/store/replica/cluster.ts";
import { Refusal, Unavailable } from "#kernel/declare/errors.ts";
import type { ClusterAdmission, Services } from "#kernel/declare/services.ts";

/** Reasons to refuse a change of the group. */
export const groupRefusals = {
  no_cluster: "failed_precondition",
  would_lose_quorum: "failed_precondition",
  not_caught_up: "failed_precondition",
  unknown_node: "not_found",
} as const;

/** The group and its admission. Refuses if this school has none. */
export function groupOf({ cluster, admission }: Pick<Services, "cluster" | "admission">): {
  readonly cluster: Cluster;
  readonly admission: ClusterAdmission;
} {
  if (cluster === null)
    throw new Refusal(
      "no_cluster",
      "This school's data is in PostgreSQL, so PostgreSQL decides which machines have it. To add a Lyceum node, start it with the same database.",
    );
  if (admission === null)
    throw new Refusal(
      "no_cluster",
      "This school runs on a single node without a cluster. Stop it, run lyceum cluster init on its data folder, and start it again.",
    );
  return { cluster, admission };
}

/** Runs a change of the group, and explains its refusals to people. */
export async function changing(change: () => Promise<void>): Promise<void> {
  try {
    await change();
  } catch (error) {
    throw asAnswer(error);
  }
}

function asAnswer(error: unknown): unknown {
  if (!(error instanceof RaftRefused)) return error;
  switch (error.code) {
    case "would-lose-quorum":
      return new Refusal(
        "would_lose_quorum",
        "Without this node, too few nodes would be left to save anything. Start the nodes that are down first.",
      );
    case "unknown-member":
      return new Refusal("unknown_node", "The cluster has no node with this id.", {
        kind: "not_found",
      });
    case "not-caught-up":
      return new Refusal("not_caught_up", "This node hasn't caught up with the others yet. Try again later.");
    case "not-leader":
      return new NotLeader(null, { cause: error });
    default:
      // Another change is running or the leader is new. This passes on its own.
      return new Unavailable(`The cluster is already being changed: ${error.message}`, { cause: error });
  }
}
