/** The API's types for a fleet: the nodes that share a PostgreSQL database, and the engines that they use. */

import { z } from "zod";
import { serverText } from "#kernel/declare/server-text.ts";

const EngineKind = z.enum(["database", "replica", "storage", "bus", "tutor"]).meta({
  id: "FleetEngineKind",
  description:
    "database: PostgreSQL. replica: one of its read replicas. storage: where the files are. bus: what carries messages between nodes. tutor: the tutoring server.",
});

const engineFields = {
  kind: EngineKind,
  product: z.string().meta({ description: "Such as PostgreSQL or NATS." }),
  address: z.string().meta({ description: "Where it is, without credentials." }),
  latencyMs: z.number().nullable().meta({ description: "How long it took to answer. Null if unknown." }),
  problem: serverText.nullable().meta({ description: "Why it can't be used. Null if all is well." }),
};

const FleetEngine = z
  .object({
    ...engineFields,
    failingNodes: z.array(z.string()).meta({ description: "The names of the nodes that can't use it." }),
  })
  .meta({ id: "FleetEngine" });

const nodeFields = {
  roles: z.array(z.string()).meta({ description: "web, live, worker or tutor." }),
  version: z.string().meta({ description: "The version of Lyceum." }),
  startedAt: z.int().meta({ description: "When it started, by its own clock." }),
  sockets: z.int().meta({ description: "Its open connections for live updates and rooms." }),
  memoryBytes: z.int().meta({ description: "The memory that its main process and helpers use." }),
};

const FleetNode = z
  .object({
    name: z.string(),
    state: z.enum(["running", "stopping", "silent"]).meta({
      id: "FleetNodeState",
      description: "silent: it has missed its heartbeats, so it has crashed or can't write to the database.",
    }),
    ...nodeFields,
  })
  .meta({ id: "FleetNode" });

const FleetProblem = z
  .object({
    level: z.enum(["warn", "error"]).meta({
      id: "FleetProblemLevel",
      description: "error: people are affected, or will be soon.",
    }),
    title: serverText.meta({ description: "What is wrong." }),
    advice: serverText.meta({ description: "What that means, and what to do." }),
  })
  .meta({ id: "FleetProblem" });

export const FleetState = z
  .object({ nodes: z.array(FleetNode), engines: z.array(FleetEngine), problems: z.array(FleetProblem) })
  .meta({ id: "FleetState" });
export type FleetState = z.output<typeof FleetState>;

/** What a node says about itself in each heartbeat. Nodes of other releases read it, so new fields need defaults. */
export const NodeReport = z.object({
  ...nodeFields,
  /** Its name on the bus, which changes with each start. */
  busNode: z.string(),
  isStopping: z.boolean(),
  /** Whether it has a search index that others can copy. */
  hasIndex: z.boolean(),
  /** The ids of the master keys in its key file. */
  masterKeyIds: z.array(z.string()),
  /** How far its clock is ahead of the database's, give or take `marginMs`. */
  clock: z.object({ aheadMs: z.number(), marginMs: z.number() }),
  /** The nodes whose heartbeats reach it over the bus. Null until it has been connected for long enough to tell. */
  hears: z.array(z.string()).nullable(),
  diskFreeBytes: z.number(),
  engines: z.array(z.object(engineFields)),
  /** Whole sentences from its store. */
  warnings: z.array(serverText),
});
export type NodeReport = z.output<typeof NodeReport>;
