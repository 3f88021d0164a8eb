/**
 * The chart's Raft cluster, in the Kubernetes cluster of KUBECONFIG, which needs a default storage class. It only touches
 * a namespace of its own, and deletes it unless PROOF_KEEP is set. PROOF_IMAGE names the image.
 */
import assert from "node:assert/strict";
import { schoolClient } from "#app/cluster/school-client.ts";
import type { ProofOptions } from "../run.ts";
import { addMissingMasterKey, requireImage, setUpSchool } from "./containers/both-sizes.ts";
import { duration } from "./containers/commands.ts";
import { createNamespace } from "./containers/namespace.ts";
import { until } from "./release/demo-journey.ts";

export const hasSample = false;

/** Small enough for a single machine. */
const values = [
  "cluster.oneNodePerMachine=false",
  "cluster.storage=2Gi",
  "cluster.resources.requests.cpu=100m",
];

interface ClusterState {
  readonly leaderId: string;
  readonly nodes: readonly { readonly id: string; readonly name: string; readonly role: string }[];
}

export async function prove({ print }: ProofOptions): Promise<void> {
  await using namespace = await createNamespace(requireImage());
  const { kubectl, deploy, untilReady } = namespace;
  await addMissingMasterKey(namespace, values);
  print(`three nodes formed a cluster in ${await duration(() => deploy(...values))}`);
  const { token, underLoad } = await setUpSchool(namespace, print);

  const state = () =>
    namespace.forward(
      async (url) => (await schoolClient([url], token)("cluster.getCluster", {})) as unknown as ClusterState,
    );
  async function untilReplaced(pod: string): Promise<void> {
    await kubectl("delete", "pod", pod);
    // In one call, only the last condition counts, and that fails while the pod is missing.
    for (const condition of ["create", "condition=Ready"])
      await kubectl("wait", `pod/${pod}`, `--for=${condition}`, "--timeout=5m");
    await untilReady("statefulset/lyceum", 3);
  }

  const { leaderId, nodes } = await state();
  const leader = nodes.find(({ id }) => id === leaderId)?.name ?? "";
  await underLoad("the leader's pod is deleted", () => untilReplaced(leader));
  await underLoad("a rolling upgrade", () => deploy("podAnnotations.proof=upgraded"));

  await underLoad("the first node loses its volume", async () => {
    await kubectl("delete", "persistentvolumeclaim", "data-lyceum-0", "--wait=false");
    await untilReplaced("lyceum-0");
  });
  await until("all three vote", async () => (await state()).nodes.every(({ role }) => role === "voter"));
  const now = (await state()).nodes;
  const kept = now.filter(({ id }) => nodes.some((earlier) => earlier.id === id));
  assert.deepEqual(kept.map(({ name }) => name).sort(), ["lyceum-1", "lyceum-2"]);
  assert.equal(now.length, 3);

  await assert.rejects(deploy("cluster.replicas=1"), /lyceum-2 is still a member/);
  print("the chart refuses a missing master key, and to stop nodes that still vote");
}
