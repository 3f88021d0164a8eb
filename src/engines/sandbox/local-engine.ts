/** Podman and Docker, through the command line that they share. */
import { randomInt, randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { hasSucceeded, requireSuccess, runCommand } from "./command.ts";
import { type Container, type ContainerEngine, type ContainerSpec, processMebibytes } from "./engine.ts";
import { diskMebibytes, processesMax, type SandboxLimit } from "./port.ts";
import { forwarder, openSetupProxy, proxyFolder, proxyUrl } from "./setup-proxy.ts";

export interface LocalEngineOptions {
  readonly tool: "podman" | "docker";
  /** Any image with `sh`, to find out what the engine can do. */
  readonly image: string;
  /** Which addresses `setup.sh` may reach. */
  readonly isAllowed: (address: string) => boolean;
}

/** What installing packages, and running a student's code as another user, need. */
export const rootCapabilities = ["CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "SETGID", "SETUID"];
/** The disk limit for `setup.sh`. It's enough to install a compiler and conda. */
const setupMebibytes = 16 * diskMebibytes;

/** What works on this machine. */
interface Abilities {
  readonly hasGvisor: boolean;
  readonly hasMemory: boolean;
  readonly hasProcesses: boolean;
  readonly hasCpus: boolean;
  readonly hasQuota: boolean;
}

const diskOf = ({ purpose }: ContainerSpec) => (purpose === "setup" ? setupMebibytes : diskMebibytes);

function flagsOf(spec: ContainerSpec, can: Abilities, tool: LocalEngineOptions["tool"]): string[] {
  const { purpose, mebibytes } = spec;
  const isProgram = purpose === "program";
  return [
    [
      "--network=none",
      "--cap-drop=ALL",
      "--security-opt=no-new-privileges",
      "--log-driver=none",
      "--label=lyceum=run",
    ],
    // As soon as one `--ulimit` is given, Podman drops the default limits from its own settings.
    ["--ulimit=core=0", "--ulimit=nofile=4096", `--ulimit=fsize=${diskOf(spec) * 1024 ** 2}`],
    // Podman would pass on the machine's proxy settings with their passwords, and add folders without a limit.
    tool === "podman" ? ["--http-proxy=false", "--read-only-tmpfs=false"] : [],
    // Without cgroups, processes are counted by user, so runs must not share one.
    isProgram
      ? [
          "--read-only",
          `--tmpfs=/tmp:exec,mode=1777,size=${diskMebibytes}m`,
          `--user=${randomInt(20_000, 60_000)}:65534`,
        ]
      : ["--user=0:0", ...rootCapabilities.map((name) => `--cap-add=${name}`)],
    // gVisor would need to be told to open the proxy's socket.
    can.hasGvisor && purpose !== "setup" ? ["--runtime=runsc"] : [],
    can.hasMemory
      ? [`--memory=${mebibytes}m`, `--memory-swap=${mebibytes}m`]
      : [`--ulimit=data=${processMebibytes(spec) * 1024 ** 2}`],
    can.hasProcesses
      ? [`--pids-limit=${processesMax}`, `--ulimit=nproc=${(isProgram ? 1 : 16) * processesMax}`]
      : [`--ulimit=nproc=${processesMax}`],
    can.hasCpus ? ["--cpus=1"] : [],
    can.hasQuota && !isProgram ? [`--storage-opt=size=${diskOf(spec)}m`] : [],
  ].flat();
}

/** Engines ignore some limits with only a warning, so this looks at them from inside. */
async function abilitiesOf({ tool, image }: LocalEngineOptions): Promise<Abilities> {
  const inside = (flags: readonly string[], script: string) =>
    runCommand([tool, "run", "--rm", "--network=none", "--entrypoint=sh", ...flags, image, "-c", script], {
      seconds: 600,
    });
  requireSuccess(await inside([], "true"));
  const shows = async (flag: string, files: string, value: number) =>
    (await inside([flag], `cd /sys/fs/cgroup && cat ${files}`)).stdout.split(/\s/).includes(String(value));
  // Behind Docker's API, Podman silently ignores `--runtime`, so check in `dmesg` whether the kernel really is gVisor.
  const hasGvisor = hasSucceeded(await inside(["--runtime=runsc"], "dmesg | grep -q gVisor"));
  // gVisor hides the cgroups, and can be told to ignore them. `tail` keeps a whole line in memory.
  const limited = ["--runtime=runsc", "--memory=128m", "--memory-swap=128m"];
  const hasCgroups =
    !hasGvisor || !hasSucceeded(await inside(limited, "head -c 400000000 /dev/zero | tail -n 1 > /dev/null"));
  return {
    hasGvisor,
    hasMemory:
      hasCgroups &&
      (await shows("--memory=128m", "memory.max memory/memory.limit_in_bytes", 128 * 1024 ** 2)),
    hasProcesses: hasCgroups && (await shows("--pids-limit=77", "pids.max pids/pids.max", 77)),
    hasCpus: await shows("--cpus=0.5", "cpu.max cpu/cpu.cfs_quota_us", 50_000),
    hasQuota: hasSucceeded(await inside(["--storage-opt=size=64m"], "! head -c 96000000 /dev/zero > /full")),
  };
}

/** Throws `Unavailable` with the engine's own words if it can't start a container. */
export async function openLocalEngine(options: LocalEngineOptions): Promise<ContainerEngine> {
  const { tool, isAllowed } = options;
  const can = await abilitiesOf(options);
  const enforced: Record<SandboxLimit, boolean> = {
    memory: can.hasMemory,
    processes: can.hasProcesses,
    disk: can.hasQuota,
    network: true,
  };

  /** Without a quota, the container's size is looked at every few seconds. */
  async function watchDisk(name: string, mebibytes: number, signal: AbortSignal): Promise<void> {
    for (;;) {
      // Measuring takes longer for a larger container, and holds up the others.
      await sleep(mebibytes > diskMebibytes ? 15_000 : 2_000, null, { signal });
      const { stdout } = await runCommand(
        [tool, "container", "inspect", "--size", "--format={{.SizeRw}}", name],
        { signal },
      );
      if (Number(stdout) > mebibytes * 1024 ** 2) return;
    }
  }

  async function start(spec: ContainerSpec, signal: AbortSignal): Promise<Container> {
    await using cleanUp = new AsyncDisposableStack();
    const name = `lyceum-${randomUUID()}`;
    const proxy = spec.purpose === "setup" ? cleanUp.use(await openSetupProxy(isAllowed)) : null;
    const mounts = proxy === null ? [] : [`--volume=${proxy.folder}:${proxyFolder}:ro,z`];
    // The proxy variables are set for each command, not for the container, or they would be saved with the image.
    const variables =
      proxy === null
        ? []
        : ["http_proxy", "https_proxy", "HTTP_PROXY", "HTTPS_PROXY"].map(
            (each) => `--env=${each}=${proxyUrl}`,
          );
    cleanUp.defer(
      async () =>
        void (await runCommand([
          tool,
          "rm",
          "--force",
          "--volumes",
          ...(tool === "podman" ? ["--time=0"] : []),
          name,
        ])),
    );
    // The first process inherits orphans, which count against the limit until they are reaped.
    const lasting = [
      "--entrypoint=env",
      spec.image,
      "--ignore-signal=CHLD",
      "sleep",
      String(Math.ceil(spec.seconds)),
    ];
    requireSuccess(
      await runCommand(
        [
          tool,
          "run",
          "--detach",
          "--rm",
          `--name=${name}`,
          ...mounts,
          ...flagsOf(spec, can, tool),
          ...lasting,
        ],
        { signal, seconds: 600 },
      ),
    );

    const [watching, full] = [new AbortController(), new AbortController()];
    cleanUp.defer(() => watching.abort());
    if (!can.hasQuota && spec.purpose !== "program")
      watchDisk(name, diskOf(spec), watching.signal).then(
        () => full.abort(),
        () => {},
      );
    const run: Container["run"] = async (script, { args = [], ...limits } = {}) => {
      const command = [tool, "exec", "--interactive", ...variables, name, "sh", "-c", script, "sh", ...args];
      return runCommand(command, { ...limits, signal: AbortSignal.any([signal, full.signal]) }).catch(
        (error: unknown) => {
          if (!full.signal.aborted) throw error;
          return { ending: "disk", status: 137, stdout: "", stderr: "" };
        },
      );
    };
    if (proxy !== null) requireSuccess(await run('perl -e "$1"', { args: [forwarder] }));
    const kept = cleanUp.move();
    return {
      run,
      async saveAs(image) {
        requireSuccess(
          await runCommand([tool, "commit", "--change=LABEL lyceum=autograder", name, image], {
            signal,
            seconds: 900,
          }),
        );
        // Deletes autograder images that are older than 90 days. One that is still needed will be built again.
        await runCommand([
          tool,
          "image",
          "prune",
          "--all",
          "--force",
          "--filter=label=lyceum=autograder",
          "--filter=until=2160h",
        ]);
      },
      [Symbol.asyncDispose]: () => kept.disposeAsync(),
    };
  }

  // A trial container with the flags of a real run: if the engine refuses those, it must not be reported as ready.
  const trial = await start(
    { image: options.image, purpose: "program", mebibytes: 128, seconds: 60 },
    AbortSignal.timeout(600_000),
  );
  await trial[Symbol.asyncDispose]();

  return {
    status: {
      engine: tool,
      problem: "",
      hasGvisor: can.hasGvisor,
      unenforced: (["memory", "processes", "disk"] as const).filter((limit) => !enforced[limit]),
    },
    start,
    hasImage: async (image) =>
      hasSucceeded(await runCommand([tool, "image", "inspect", "--format={{.Id}}", image])),
  };
}
