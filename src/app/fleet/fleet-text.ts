/** The state of a fleet at the command line. */
import { bytesText, render } from "#api/cli/render.ts";
import type { FleetState } from "#slices/cluster/api.ts";

export function problemText({ title, advice }: FleetState["problems"][number]): string {
  return `${title}. ${advice}`;
}

/** A table of the nodes and one of the engines. */
export function fleetText({ nodes, engines, problems }: FleetState): string {
  const nodeRows = nodes.map(({ name, roles, state, sockets, memoryBytes, version }) => ({
    name,
    roles: roles.join(","),
    state,
    sockets,
    memory: bytesText(memoryBytes),
    version,
  }));
  const engineRows = engines.map(({ kind, product, address, problem }) => ({
    engine: kind,
    product,
    address,
    working: problem === null,
  }));
  const verdict = problems.map((problem) => `! ${problemText(problem)}`).join("\n") || "All is well.";
  return `${render(nodeRows)}\n${render(engineRows)}\n${verdict}\n`;
}
