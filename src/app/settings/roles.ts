/** What each role of a node needs, in one table, so that splitting the roles only takes a setting. */
import type { Serves } from "#api/http/server.ts";
import type { Role } from "./cluster-settings.ts";
import type { Config } from "./config.ts";

export interface Needs {
  /** What its HTTP port answers. A node that serves everything also has a gRPC port. */
  readonly serves: Serves;
  /** Subscribers, jobs and schedules of the whole school. */
  readonly background: boolean;
  /** Its own search index and models, and the work that keeps them up to date. */
  readonly searchAndModels: boolean;
}

const needsOf: Readonly<Record<Role, Needs>> = {
  // It accepts sockets too, so a load balancer that can't tell them from requests works without live nodes.
  web: { serves: "everything", background: false, searchAndModels: true },
  live: { serves: "sockets", background: false, searchAndModels: false },
  worker: { serves: "monitoring", background: true, searchAndModels: true },
  // With only this role, a node is a tutoring server without a school: see `lifecycle/serve-tutor.ts`. With other roles too, it's
  // a normal node without `tutor-url`.
  tutor: { serves: "monitoring", background: false, searchAndModels: false },
  // This role is never combined with others: see `lifecycle/serve-runner.ts`.
  runner: { serves: "monitoring", background: false, searchAndModels: false },
};

const widestFirst = ["everything", "sockets"] as const;

/** Everything that a node with these roles must open. */
export function needsOfRoles(roles: Config["roles"]): Needs {
  const all = roles.map((role) => needsOf[role]);
  return {
    serves: widestFirst.find((wanted) => all.some(({ serves }) => serves === wanted)) ?? "monitoring",
    background: all.some(({ background }) => background),
    searchAndModels: all.some(({ searchAndModels }) => searchAndModels),
  };
}

/** False for a tutoring server and a runner, which work for a school on other nodes. */
export function hasSchool({ roles }: Pick<Config, "roles">): boolean {
  return roles.some((role) => role !== "tutor" && role !== "runner");
}

/**
 * Long enough for a load balancer to notice that the node is stopping: more than its usual check interval times the failures that
 * it waits for.
 */
const drainSecondsDefault = 5;

/** How long a stopping node keeps answering after it has begun to say that it isn't ready. */
export function drainMsOf(config: Config): number {
  if (needsOfRoles(config.roles).serves === "monitoring") return 0;
  const isBalanced = config.databaseUrl !== null && config.trustedProxies.length > 0;
  return 1_000 * (config.drainSeconds ?? (isBalanced ? drainSecondsDefault : 0));
}
