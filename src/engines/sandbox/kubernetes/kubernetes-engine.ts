/** Runs each container as a Job, in a namespace whose network policies the chart has made. */
import { setTimeout as sleep } from "node:timers/promises";
import { Unavailable } from "../../errors.ts";
import { collectOutput, requireSuccess } from "../command.ts";
import { type Container, type ContainerEngine, type ContainerSpec, processMebibytes } from "../engine.ts";
import { diskMebibytes, type Execution, processesMax, SandboxLimit } from "../port.ts";
import type { Exec, KubernetesApi } from "./api.ts";
import { type Job, startJob } from "./job.ts";
import { layerMebibytesMax, layerScripts, layersIn } from "./layers.ts";

export interface KubernetesEngineOptions {
  readonly api: KubernetesApi;
  readonly namespace: string;
  /** An image with Python, to find out which limits hold. */
  readonly image: string;
  /** The folder that stores built autograders. */
  readonly folder: string;
}

type RunOptions = NonNullable<Parameters<Container["run"]>[1]>;
/** `input` follows `stdin`. With `write`, the standard output goes there and has no limit. */
type Streams = { readonly input?: Exec["stdin"]; readonly write?: (chunk: Buffer) => Promise<void> };

const copySeconds = 600;

/**
 * The command arrives as the first line of the input, which keeps it out of the cluster's audit log. Kubernetes only reports
 * its end once no process has its output open and its input has been read. The script runs in this very shell, as
 * with Podman, because its own `kill -1` would end any shell above it. So it must not replace the shell with `exec`.
 * `cat` only starts if input is left, because a program may have used up the limit of processes.
 */
const launcher = [
  "sh",
  "-c",
  `trap 'status=$?; kill -KILL -1 2> /dev/null; read -r rest && cat > /dev/null; exit $status' EXIT
  n='\n'; read -r command; eval "$command"`,
];
const quoted = (word: string) => `'${word.replaceAll("'", "'\\''").replaceAll("\n", `'"$n"'`)}'`;

/** Runs scripts in the Job's container, each after the commands in `limits`. */
function commandsIn(api: KubernetesApi, job: Job, limits: string, signal: AbortSignal) {
  let exceeded: "memory" | "disk" | null = null;

  async function exec(script: string, options: RunOptions & Streams): Promise<Execution> {
    const { args = [], stdin = "", input = [], seconds = 120, write } = options;
    const stop = new AbortController();
    const output = collectOutput(options);
    const ended = (ending: Execution["ending"], status: number) => ({ ending, status, ...output.texts() });
    async function* allInput() {
      yield Buffer.from(`${limits} set -- ${args.map(quoted).join(" ")}; eval ${quoted(script)}\n`);
      yield typeof stdin === "string" ? Buffer.from(stdin) : stdin;
      yield* input;
    }
    const onOutput: Exec["onOutput"] = (stream, chunk) => {
      if (write !== undefined && stream === "stdout") return write(chunk);
      return output.add(stream, chunk) ? undefined : stop.abort("output");
    };
    const timer = setTimeout(() => stop.abort("time"), 1_000 * seconds);
    try {
      const until = AbortSignal.any([signal, stop.signal]);
      const status = await api.exec(job.podPath, {
        command: launcher,
        stdin: allInput(),
        onOutput,
        signal: until,
      });
      return ended(stop.signal.reason ?? "exited", status);
    } catch (error) {
      signal.throwIfAborted();
      if (!stop.signal.aborted) throw error;
      return ended(stop.signal.reason, 137);
    } finally {
      clearTimeout(timer);
    }
  }

  return async (script: string, options: RunOptions & Streams = {}): Promise<Execution> => {
    try {
      if (exceeded === null) {
        const execution = await exec(script, options);
        // This fails if the whole pod was killed.
        if (execution.ending === "exited" && execution.status === 137) await exec("true", {});
        return execution;
      }
    } catch (error) {
      // For memory and disk, Kubernetes ends the whole pod. It takes a few seconds to say why.
      for (let tries = 0; tries < 20 && exceeded === null; tries++) {
        await sleep(500, null, { signal });
        exceeded = await job.exceededLimit();
      }
      if (exceeded === null) throw error;
    }
    return { ending: exceeded, status: 137, stdout: "", stderr: "" };
  };
}

/** Python scripts that test the limits. Each goes a little beyond one limit, and prints "held" if it was stopped. */
const probes = {
  // The runner itself reaches this address.
  network: `import socket, sys
try: socket.create_connection((sys.argv[1], sys.argv[2]), 3)
except OSError: print("held")`,
  // 1,024 is the lowest limit that some clouds allow.
  processes: `import threading, time
threading.stack_size(65536)
try:
  for _ in range(1100): threading.Thread(target=time.sleep, args=(60,), daemon=True).start()
except RuntimeError: print("held")`,
  memory: `b"x" * 300_000_000`,
};

/** Throws `Unavailable` with the cluster's own words if it can't start a pod. */
export async function openKubernetesEngine(options: KubernetesEngineOptions): Promise<ContainerEngine> {
  const { api, namespace, image, folder } = options;
  const hasGvisor = (await api.call("GET", "/apis/node.k8s.io/v1/runtimeclasses/gvisor")) !== null;
  const layers = layersIn(folder);

  async function probeLimits(): Promise<Record<SandboxLimit, boolean>> {
    const { signal } = new AbortController();
    const spec = { image, purpose: "program", mebibytes: 192, seconds: 300, storageMebibytes: 64 } as const;
    await using job = await startJob(api, { ...spec, namespace, hasGvisor }, signal);
    const run = commandsIn(api, job, "", signal);
    const probe = (code: string) =>
      run('python3 -c "$@"', { args: [code, api.address.host, String(api.address.port)] });
    return {
      network: requireSuccess(await probe(probes.network)) === "held\n",
      processes: requireSuccess(await probe(probes.processes)) === "held\n",
      memory: await probe(probes.memory).then(({ ending, status }) => status === 137 && ending !== "time"),
      // Kubernetes only looks at a pod's files now and then.
      disk: false,
    };
  }
  const holds = await probeLimits();

  async function start(spec: ContainerSpec, signal: AbortSignal): Promise<Container> {
    await using layer = await layers.open(spec.image);
    if (layer === null && spec.purpose === "autograder")
      throw new Unavailable("The autograder has to be built again.");
    await using cleanUp = new AsyncDisposableStack();
    const disk = spec.purpose === "setup" ? layerMebibytesMax : diskMebibytes;
    // The layer's size counts twice, because small files take more space on a disk than in an archive.
    const withLayer = layer && {
      image: layer.base,
      seconds: spec.seconds + copySeconds,
      storageMebibytes: disk + 2 * layer.mebibytes,
    };
    const job = cleanUp.use(
      await startJob(api, { ...spec, namespace, hasGvisor, storageMebibytes: disk, ...withLayer }, signal),
    );
    if (layer !== null)
      requireSuccess(
        await commandsIn(
          api,
          job,
          "",
          signal,
        )(layerScripts.restore, { input: layer.read(), seconds: copySeconds }),
      );
    const limits = [
      `ulimit -c 0; ulimit -f ${disk * 2_048};`,
      holds.memory ? "" : `ulimit -d ${processMebibytes(spec) * 1_024};`,
      // Limits the number of processes. The flag is `-u` in some shells and `-p` in others. The limit doesn't apply to root.
      `ulimit -u ${processesMax} 2> /dev/null || ulimit -p ${processesMax};`,
    ];
    const run = commandsIn(api, job, limits.join(" "), signal);
    if (spec.purpose === "setup") requireSuccess(await run(layerScripts.begin));
    const kept = cleanUp.move();
    return {
      run,
      saveAs: (name) =>
        layers.save(
          name,
          spec.image,
          async (write) => void requireSuccess(await run(layerScripts.save, { write, seconds: copySeconds })),
        ),
      [Symbol.asyncDispose]: () => kept.disposeAsync(),
    };
  }

  const unenforced = SandboxLimit.options.filter((limit) => !holds[limit]);
  return {
    status: { engine: "kubernetes", problem: "", hasGvisor, unenforced },
    start,
    hasImage: layers.has,
  };
}
