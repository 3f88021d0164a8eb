/** Everything that belongs to the cluster slice. */
import type { Slice } from "#kernel/declare/slice.ts";
import { addNode } from "./add-node.ts";
import { admitNode } from "./admit-node.ts";
import { createJoinToken } from "./create-join-token.ts";
import { getCluster } from "./get-cluster.ts";
import { getLeader } from "./get-leader.ts";
import { keepAuthority } from "./keep-authority.ts";
import { migrations } from "./migrations.ts";
import { readProbe } from "./read-probe.ts";
import { removeNode } from "./remove-node.ts";
import { clusterTables } from "./tables.ts";
import { transferLeadership } from "./transfer-leadership.ts";
import { writeProbe } from "./write-probe.ts";

export const clusterSlice = {
  name: "cluster",
  grpcService: "RaftService",
  summary: "The nodes of the school's cluster.",
  operations: [
    getLeader,
    getCluster,
    createJoinToken,
    removeNode,
    transferLeadership,
    writeProbe,
    readProbe,
    admitNode,
    addNode,
    keepAuthority,
  ],
  staysOpen: [{ reason: "Reconnecting if a server fails, so that the exam goes on." }],
  migrations,
  withinSections: [{ reason: "Finding a node." }],
  openInExamRoom: [
    {
      reason: "Reconnecting if a server fails, so that the exam goes on.",
      only: [getLeader],
      alsoFor: "other_sign_ins",
    },
  ],
  tables: clusterTables,
} as const satisfies Slice;
