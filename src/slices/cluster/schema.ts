/** The API's types for the cluster, and all limits. */
import { z } from "zod";
import { dayMs, hourMs } from "#base/time-units.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { FleetState } from "./fleet/schema.ts";

const probeKeyLengthMax = 200;
const probeValueLengthMax = 65_536;
/** Probes that are kept. New ones replace the oldest unused ones. */
export const probesMax = 10_000;
/** A probe that hasn't been written for this long can be replaced. */
export const probeIdleMs = dayMs;
/** Old probes that one command deletes. */
export const probesClearedMax = 100;

export const tokenLifetimeMsMin = 60_000;
export const tokenLifetimeMsDefault = hourMs;
export const tokenLifetimeMsMax = 7 * dayMs;
/** Unused tokens that haven't expired. */
export const tokensOpenMax = 20;

const instant = z.int().nonnegative();
const address = z.string().min(1).max(300);

export const nodeIdField = z
  .string()
  .regex(/^[0-9a-z-]{1,64}$/, "Enter a node's id, as returned by cluster.getCluster.")
  .meta({ description: "A node's id, as returned by `cluster.getCluster`." });
const nodeNameField = lineField(100, "The node's name.");
export const probeKeyField = z
  .string()
  .min(1)
  .max(probeKeyLengthMax)
  .meta({ description: "The key of the probe." });
export const probeValueField = z.string().max(probeValueLengthMax).meta({ description: "Any text." });

/** The public addresses of a node. */
export const NodeAddress = z
  .object({
    id: nodeIdField,
    isLeader: z.boolean(),
    httpUrl: z.string().nullable().meta({ description: "The node's HTTP address. Null if it has none." }),
    grpcAddress: z
      .string()
      .nullable()
      .meta({ description: "The host:port of the node's gRPC server. Null if it has none." }),
  })
  .meta({ id: "NodeAddress" });

export const ClusterNode = z
  .object({
    id: nodeIdField,
    name: z.string().meta({ description: "The node's name." }),
    role: z.enum(["voter", "learner"]).meta({
      id: "NodeRole",
      description: "A voter takes part in decisions. A learner is still catching up.",
    }),
    isLeader: z.boolean(),
    isReachable: z.boolean().meta({ description: "Whether the responding node can reach it." }),
    peerAddress: z.string().meta({ description: "The host:port where other nodes can reach it." }),
    httpUrl: z.string().nullable(),
    grpcAddress: z.string().nullable(),
    version: z.string().nullable().meta({ description: "The version of Lyceum. Null if unknown." }),
    lagEntries: z
      .int()
      .nonnegative()
      .nullable()
      .meta({ description: "The number of log entries it's missing. Null if unknown." }),
    behindMs: z.int().nonnegative().nullable().meta({
      description: "How long it has been behind the leader. Null if unknown.",
    }),
    progress: z.enum(["probe", "replicate", "snapshot"]).nullable().meta({
      id: "NodeProgress",
      description: "How the leader is bringing the node up to date. Otherwise null.",
    }),
    appliedIndex: z.int().nonnegative().nullable().meta({ description: "The position of the node's data." }),
    diskFreeBytes: z.int().nonnegative().nullable(),
    diskBytes: z.int().nonnegative().nullable(),
    lastSnapshotAt: instant.nullable(),
    clockOffMs: z.int().nullable().meta({
      description:
        "How far the node's clock is ahead of most others. Negative if it's behind, null if unknown.",
    }),
    certificateExpiresAt: instant.nullable().meta({
      description: "When the node's TLS certificate expires. Null if it has none.",
    }),
    trouble: z.string().nullable().meta({
      description: "Why the node isn't serving requests or accepting changes. Null if all is well.",
    }),
  })
  .meta({ id: "ClusterNode" });

/** A problem although all nodes can be reached. */
export const ClusterConcern = z
  .object({
    kind: z
      .enum([
        "behind",
        "clock_ahead",
        "clock_behind",
        "clocks_differ",
        "certificate_expires",
        "certificate_expired",
        "disk_low",
      ])
      .meta({
        id: "ClusterConcernKind",
        description:
          "behind: a voter can't keep up with the leader. clock_ahead, clock_behind: a node's clock differs from most others. clocks_differ: the clocks differ, and there is no majority. certificate_expires, certificate_expired: a node's TLS certificate must be renewed. disk_low: a node has less than 1 GiB of free disk space.",
      }),
    nodeId: z.string().nullable().meta({ description: "The node. Null if it affects all nodes." }),
    durationMs: z.int().nonnegative().meta({
      description:
        "How long the node has been behind, how much the clocks differ, or the time until the certificate expires. Otherwise 0.",
    }),
  })
  .meta({ id: "ClusterConcern" });

export const ClusterState = z
  .object({
    kind: z.enum(["alone", "group", "database"]).meta({
      id: "ClusterKind",
      description:
        "alone: a single node that others can join. group: several nodes that share the data. database: the data is in PostgreSQL, and the nodes are under fleet.",
    }),
    clusterId: z.string(),
    answeredBy: z.string().meta({ description: "The id of the responding node." }),
    leaderId: z.string().nullable().meta({ description: "Null if there is no leader." }),
    leaderSince: instant.nullable(),
    term: z.int().nonnegative(),
    commitIndex: z.int().nonnegative(),
    appliedIndex: z.int().nonnegative(),
    nodes: z.array(ClusterNode),
    concerns: z.array(ClusterConcern),
    lastSnapshot: z
      .object({ index: z.int().nonnegative(), at: instant, bytes: z.int().nonnegative() })
      .nullable()
      .meta({ id: "ClusterSnapshot", description: "The latest snapshot of the responding node." }),
    rebuilding: z
      .string()
      .nullable()
      .meta({ description: "Why the responding node is rebuilding its data. Otherwise null." }),
    fleet: FleetState.optional().meta({ description: "The nodes and engines of a school on PostgreSQL." }),
  })
  .meta({ id: "ClusterState" });

export const Probe = z
  .object({
    key: z.string(),
    value: z.string().nullable().meta({ description: "Null if it was never written." }),
    version: z.int().nonnegative().meta({ description: "How often it was written. 0 if never." }),
  })
  .meta({ id: "Probe" });

/** What a new node says about itself. */
export const joiningFields = {
  token: z.string().min(1).max(2_000),
  certificateRequest: z.string().min(1).max(20_000),
  name: nodeNameField,
  peerAddress: address,
  httpUrl: address.nullable(),
  grpcAddress: address.nullable(),
  schemaKnown: z.int().nonnegative(),
};
