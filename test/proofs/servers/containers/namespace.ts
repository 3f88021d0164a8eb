/** A namespace of its own in the current Kubernetes cluster, which enforces the "restricted" Pod Security Standard. */
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { text } from "node:stream/consumers";
import { answers } from "#app/cluster/local/child-server.ts";
import { findPrograms } from "#app/fleet/local/programs.ts";
import { freePorts } from "#base/free-ports.ts";
import { until } from "../release/demo-journey.ts";
import { command } from "./commands.ts";

export type Namespace = Awaited<ReturnType<typeof createNamespace>>;

/** `image` is REPOSITORY:TAG. */
export async function createNamespace(image: string) {
  const name = `lyceum-proof-${randomBytes(3).toString("hex")}`;
  const inside = ["--namespace", name];
  const [kubectl, helm] = [command("kubectl", inside), command("helm", inside)];
  const kubectlPath = findPrograms(["kubectl"]).kubectl;
  await kubectl("create", "namespace", name);
  await until(
    "the namespace can run pods",
    async () =>
      (await kubectl("get", "serviceaccounts,configmaps")).split("\n").filter((line) => line.includes("/"))
        .length >= 2,
  );
  // Before the rule, which it doesn't follow. Without the policy, a local image tagged "latest" would be pulled.
  await kubectl(
    "run",
    "client",
    `--image=${image}`,
    "--image-pull-policy=IfNotPresent",
    "--command",
    "--",
    "sleep",
    "infinity",
  );
  await kubectl("label", "namespace", name, "pod-security.kubernetes.io/enforce=restricted");

  const colon = image.lastIndexOf(":");
  const basics = [
    `image.repository=${image.slice(0, colon)}`,
    "publicUrl=https://school.example",
    "trustedProxies={192.0.2.0/24}",
    "ingress.enabled=false",
  ];

  return {
    kubectl,
    helm,
    /** Installs the chart, or changes these values. Resolves once all pods are ready. */
    deploy: (...values: string[]) =>
      helm(
        ...[
          "upgrade",
          "lyceum",
          "deploy/helm/lyceum",
          "--install",
          "--reuse-values",
          "--wait",
          "--timeout=10m",
        ],
        ...["--set-string", `image.tag=${image.slice(colon + 1)}`, "--set", [...basics, ...values].join()],
      ),
    createSecret: (secret: string, entries: Readonly<Record<string, string>>) =>
      kubectl(
        ...["create", "secret", "generic", secret],
        ...Object.entries(entries).map(([key, value]) => `--from-literal=${key}=${value}`),
      ),
    log: () => kubectl("logs", "--selector=app.kubernetes.io/name=lyceum", "--tail=-1"),
    /** Waits until this workload, such as `deployment/lyceum-web`, has at least `count` ready pods. */
    untilReady: (workload: string, count: number) =>
      until(
        `${workload} has ${count} pods`,
        async () =>
          Number(await kubectl("get", workload, "--output=jsonpath={.status.readyReplicas}")) >= count,
        3_000,
      ),

    /** Gives `use` an address on this machine that leads to one pod of the school. */
    async forward<Value>(use: (url: string) => Promise<Value>): Promise<Value> {
      const [port] = await freePorts(1);
      const words = [...inside, "port-forward", "service/lyceum", `${port}:8080`];
      const child = spawn(kubectlPath, words, { stdio: "ignore" });
      try {
        await until("the port is forwarded", () => answers(`http://127.0.0.1:${port}/readyz`));
        return await use(`http://127.0.0.1:${port}`);
      } finally {
        child.kill();
      }
    },

    /** Runs `client` in a pod, where it reaches all pods of a Service, until `action` is done. */
    async whileRunning<Input, Result>(
      client: (input: Input, stop: Promise<unknown>) => Promise<Result>,
      input: Input,
      action: () => Promise<unknown>,
    ): Promise<Result> {
      const script = `const stop = new Promise((resolve) => process.stdin.resume().on("end", resolve));
        console.log(JSON.stringify(await (${client})(${JSON.stringify(input)}, stop)));`;
      await kubectl("wait", "pod/client", "--for=condition=Ready", "--timeout=5m");
      const words = [
        ...inside,
        "exec",
        "--stdin",
        "client",
        "--",
        "node",
        "--input-type=module",
        "--eval",
        script,
      ];
      const child = spawn(kubectlPath, words, { stdio: ["pipe", "pipe", "inherit"] });
      const output = text(child.stdout);
      await action().finally(() => child.stdin.end());
      return JSON.parse(await output) as Result;
    },

    async [Symbol.asyncDispose]() {
      if (process.env.PROOF_KEEP === undefined) await kubectl("delete", "namespace", name);
    },
  };
}
