/** What each role of a node needs, in one table, so that splitting the roles only takes a setting. */
import type { Config, Role } from "./config.ts";

export interface Needs {
  /** HTTP and gRPC for people and programs. */
  readonly doors: boolean;
  /** Subscribers, jobs and schedules of the whole school. Every node looks after its own index and models. */
  readonly background: boolean;
}

const needsOf: Readonly<Record<Role, Needs>> = {
  web: { doors: true, background: false },
  worker: { doors: false, background: true },
  // It has no school: see `lifecycle/serve-tutor.ts`.
  tutor: { doors: false, background: false },
};

/** Everything that a node with these roles must open. */
export function needsOfRoles(roles: Config["roles"]): Needs {
  return {
    doors: roles.some((role) => needsOf[role].doors),
    background: roles.some((role) => needsOf[role].background),
  };
}
