/**
 * Tests the cluster from inside: it writes a value through every node, and every node must immediately read it back.
 * Also includes the warnings of the cluster's status. `lyceum doctor` asks a running node for this.
 */
import type { Clock } from "#base/clock.ts";
import type { JsonValue } from "#base/json.ts";
import type { Peers } from "#engines/peer/port.ts";
import type { Cluster, ClusterNode } from "#engines/store/replica/cluster.ts";
import type { Kernel } from "#kernel/kernel.ts";
import type { Finding } from "../finding.ts";
import { type ClusterState, concernText, troubleOf } from "./status.ts";

/** A request between nodes: write `value` if there is one, then do a strong read. */
interface ProbeQuestion {
  readonly key: string;
  readonly value: string | null;
}

interface ProbeAnswer {
  readonly value: string | null;
}

const questionKind = "checkup";
const timeoutMs = 15_000;
/** If clocks differ by more, submissions can be late by mistake. Less is only a warning. */
const clockMsBad = 60_000;

export interface CheckupDependencies {
  readonly kernel: Kernel;
  readonly cluster: Cluster;
  /** Null for a single node. */
  readonly peers: Peers | null;
  readonly clock: Clock;
}

/** Answers other nodes from now on. Returns a function that checks all of them. */
export function createCheckup(dependencies: CheckupDependencies): () => Promise<Finding[]> {
  const { kernel, cluster, peers, clock } = dependencies;
  const actor = { kind: "system", name: "doctor" } as const;

  async function probe({ key, value }: ProbeQuestion): Promise<ProbeAnswer> {
    if (value !== null) await kernel.callAs(actor, "cluster.writeProbe", { key, value });
    const { output } = await kernel.callAs(actor, "cluster.readProbe", { key, strong: true });
    return { value: (output as { readonly value: string | null }).value };
  }
  peers?.answer(questionKind, (body) =>
    probe(body as unknown as ProbeQuestion).then((answer) => answer as unknown as JsonValue),
  );

  async function ask(node: ClusterNode, question: ProbeQuestion): Promise<ProbeAnswer> {
    if (node.id === cluster.view().selfId || peers === null) return probe(question);
    const answer = await peers.ask(node.id, questionKind, question as unknown as JsonValue, { timeoutMs });
    return answer as unknown as ProbeAnswer;
  }

  /** The warnings of the cluster's status: clocks, and nodes that are down, behind or out of space. */
  async function concerns(): Promise<Finding[]> {
    const state = (await kernel.callAs(actor, "cluster.getCluster", {})).output as unknown as ClusterState;
    const troubles = state.nodes
      .filter(({ isReachable }) => !isReachable)
      .flatMap((node) => troubleOf(node, false));
    return [
      ...troubles.map((message): Finding => ({ level: "error", message })),
      ...state.concerns.map(
        (concern): Finding => ({
          level: concern.kind === "behind" || concern.durationMs > clockMsBad ? "error" : "warn",
          message: concernText(concern, state),
        }),
      ),
    ];
  }

  /** Writes through one node and reads on all of them. */
  async function look(node: ClusterNode, nodes: readonly ClusterNode[]): Promise<Finding> {
    const key = `doctor:${cluster.view().selfId}`;
    const value = `${node.id}:${clock.now()}`;
    await ask(node, { key, value });
    const stale: string[] = [];
    for (const other of nodes) {
      const { value: seen } = await ask(other, { key, value: null });
      if (seen !== value) stale.push(other.about.name);
    }
    // A single node only has a name if someone chose one.
    const name = node.about.name || "this node";
    return stale.length === 0
      ? { level: "ok", message: `Changes made through ${name} can be read on every running node.` }
      : {
          level: "error",
          message: `Changes made through ${name} were missing on ${stale.join(", ")}. This is a bug. Please report it with the logs of all nodes.`,
        };
  }

  return async () => {
    const nodes = cluster.view().nodes.filter(({ isReachable }) => isReachable);
    const findings: Finding[] = [];
    for (const node of nodes)
      findings.push(
        await look(node, nodes).catch(
          (error: Error): Finding => ({
            level: "error",
            message: `${node.about.name} couldn't be tested: ${error.message}`,
          }),
        ),
      );
    return [...findings, ...(await concerns())];
  };
}
