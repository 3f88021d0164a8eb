/** A container as a Kubernetes Job. The chart's policies for the namespace select its pod by `lyceum/purpose`. */
import { randomInt, randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { z } from "zod";
import { Unavailable } from "../../errors.ts";
import type { ContainerSpec } from "../engine.ts";
import { rootCapabilities } from "../local-engine.ts";
import { diskMebibytes } from "../port.ts";
import type { KubernetesApi } from "./api.ts";

export interface JobSpec extends ContainerSpec {
  readonly namespace: string;
  readonly hasGvisor: boolean;
  readonly storageMebibytes: number;
}

/** Disposing of it deletes it. */
export interface Job extends AsyncDisposable {
  readonly podPath: string;
  /** The limit for which Kubernetes has ended the whole pod, if any. */
  exceededLimit(): Promise<"memory" | "disk" | null>;
}

/** How long Kubernetes may take to schedule the pod and download its image. */
const startSeconds = 600;
/** Without a pod after this long, the namespace has refused it. */
const podSeconds = 30;

function manifestOf(name: string, spec: JobSpec): object {
  const isProgram = spec.purpose === "program";
  const seconds = Math.ceil(spec.seconds);
  // A user of its own, because the kernel counts the processes of a user across all pods.
  const user = isProgram ? randomInt(2 ** 20, 2 ** 30) : 0;
  const limits = {
    cpu: "1",
    memory: `${spec.mebibytes}Mi`,
    "ephemeral-storage": `${spec.storageMebibytes}Mi`,
  };
  const container = {
    name: "run",
    image: spec.image,
    imagePullPolicy: "IfNotPresent",
    // Ignoring SIGCHLD lets the kernel reap a program's orphans. Otherwise they would stay as zombies and count toward the process limit.
    command: [...(isProgram ? ["env", "--ignore-signal=CHLD"] : []), "sleep", String(seconds)],
    resources: { limits, requests: { ...limits, cpu: "500m" } },
    volumeMounts: isProgram ? [{ name: "tmp", mountPath: "/tmp" }] : [],
    securityContext: {
      runAsUser: user,
      runAsGroup: user,
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: isProgram,
      capabilities: { drop: ["ALL"], add: isProgram ? [] : rootCapabilities },
      seccompProfile: { type: "RuntimeDefault" },
    },
  };
  const pod = {
    restartPolicy: "Never",
    terminationGracePeriodSeconds: 1,
    automountServiceAccountToken: false,
    enableServiceLinks: false,
    ...(spec.hasGvisor && { runtimeClassName: "gvisor" }),
    ...(spec.purpose !== "setup" && { dnsPolicy: "None", dnsConfig: { nameservers: ["127.0.0.1"] } }),
    containers: [container],
    volumes: isProgram
      ? [{ name: "tmp", emptyDir: { medium: "Memory", sizeLimit: `${diskMebibytes}Mi` } }]
      : [],
  };
  return {
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: { name },
    spec: {
      backoffLimit: 0,
      activeDeadlineSeconds: startSeconds + seconds,
      ttlSecondsAfterFinished: 60,
      template: { metadata: { labels: { "lyceum/purpose": spec.purpose } }, spec: pod },
    },
  };
}

const Why = z.object({ reason: z.string().default(""), message: z.string().default("") });
const State = z.object({
  waiting: Why.optional(),
  running: z.object({}).optional(),
  terminated: Why.optional(),
});
const Pods = z.object({
  items: z.array(
    z.object({
      metadata: z.object({ name: z.string() }),
      status: Why.extend({
        phase: z.string(),
        containerStatuses: z.array(z.object({ state: State })).default([]),
      }),
    }),
  ),
});

/** Resolves once its container runs. */
export async function startJob(api: KubernetesApi, spec: JobSpec, signal: AbortSignal): Promise<Job> {
  const name = `lyceum-${randomUUID()}`;
  const jobs = `/apis/batch/v1/namespaces/${spec.namespace}/jobs`;
  const pods = `/api/v1/namespaces/${spec.namespace}/pods`;
  await using cleanUp = new AsyncDisposableStack();
  await api.call("POST", jobs, manifestOf(name, spec));
  // If this fails, the result still counts, and the Job's deadline removes it.
  cleanUp.defer(
    async () =>
      void (await api.call("DELETE", `${jobs}/${name}?propagationPolicy=Background`).catch(() => {})),
  );

  async function findPod() {
    const [pod] = Pods.parse(await api.call("GET", `${pods}?labelSelector=job-name%3D${name}`)).items;
    return pod && { ...pod.metadata, ...pod.status, ...pod.status.containerStatuses[0]?.state };
  }

  async function exceededLimit() {
    const pod = await findPod();
    if (pod?.terminated?.reason === "OOMKilled") return "memory";
    // A machine that runs short evicts pods too, which isn't the student's doing.
    return pod?.reason === "Evicted" && /exceed(s|ed) .*limit/.test(pod.message) ? "disk" : null;
  }

  for (const began = performance.now(); ;) {
    const pod = await findPod();
    if (pod?.running) {
      const kept = cleanUp.move();
      return {
        podPath: `${pods}/${pod.name}`,
        exceededLimit,
        [Symbol.asyncDispose]: () => kept.disposeAsync(),
      };
    }
    const why = pod?.terminated ?? pod?.waiting ?? pod;
    if (pod?.phase === "Failed" || /Err|BackOff|Invalid/.test(why?.reason ?? ""))
      throw new Unavailable(`Kubernetes can't start ${spec.image}: ${why?.message || why?.reason}`);
    const waitedMs = performance.now() - began;
    if (waitedMs > 1_000 * (pod ? startSeconds : podSeconds))
      throw new Unavailable(`No pod has started. See: kubectl get events --namespace ${spec.namespace}`);
    await sleep(waitedMs < 5_000 ? 100 : 1_000, null, { signal });
  }
}
