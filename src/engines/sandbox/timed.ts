/**
 * Limits a script's time. What counts is CPU time, so that a busy machine fails no one. The clock only ends what waits forever,
 * and it's kept outside the container, where the code can't reach it.
 */
import { Unavailable } from "../errors.ts";
import { type CommandOptions, hasSucceeded } from "./command.ts";
import type { Container } from "./engine.ts";
import type { Execution } from "./port.ts";

/** Extra time for the engine to start a command, and for the steps between commands. */
export const slackSeconds = 15;

/** How long a script with this much CPU time may take on the clock. */
export const clockSecondsFor = (cpuSeconds: number) => 3 * cpuSeconds + 10;

/**
 * The kernel estimates CPU time by sampling, and on a busy machine it can count too much. So it only ends a process well
 * after the limit. Otherwise a program could be stopped early, and that would look like a lack of memory.
 */
const kernelSecondsFor = (cpuSeconds: number) => Math.ceil(1.5 * cpuSeconds) + 1;

/**
 * The kernel ends each process at its limit, which the code can't lift. `times` then adds up all processes (POSIX).
 * What they have left running would slow down the next script. `kill -1` spares this shell and the container's first process.
 * The rest of the input is read, because Podman can lose the output of a command that leaves some.
 */
const limited = `limit=$1 script=$2; shift 2; exec 3>&2 2> /dev/null
  (ulimit -t "$limit"; exec sh -c "$script" sh "$@" 2>&3 3>&-); status=$?
  kill -KILL -1; cat > /dev/null; echo >&3; times >&3; exit $status`;
const duration = String.raw`(\d+)m([\d.]+)s`;
/** The shell's own user and system time, and then those of its children. */
const timesPattern = new RegExp(String.raw`\n${duration} ${duration}\n${duration} ${duration}\n$`);

/** Prints the status lines of all other processes and of their threads, and ends them. It needs no process of its own, because none may be left. */
const listAndEnd = `for file in /proc/[0-9]*/stat /proc/[0-9]*/task/*/stat; do
    case $file in /proc/$$/*) ;; *) read -r line < "$file" && printf '%s %s\\n' "$file" "\${line##*) }" ;; esac
  done 2> /dev/null; kill -KILL -1 2> /dev/null; true`;
const ticksPerSecond = 100;

/**
 * Whether the code itself is why the clock ran out: it has used up its CPU time, or all of it is waiting, such as for a lock.
 * Otherwise it was still trying to run, or the engine had never started it. The fields are those of proc_pid_stat(5), from the third.
 */
function hasStalledItself(statusLines: string, cpuSeconds: number): boolean {
  const all = statusLines.split("\n").map((line) => line.split(" "));
  const processes = all.filter(([file = ""]) => /^\/proc\/\d+\/stat$/.test(file) && file !== "/proc/1/stat");
  const ticks = processes
    .flatMap((fields) => fields.slice(12, 16))
    .reduce((sum, each) => sum + Number(each), 0);
  const isRunnable = all.some(([, state]) => state === "R" || state === "D");
  return ticks > cpuSeconds * ticksPerSecond || (processes.length > 0 && !isRunnable);
}

/** Runs a script with at most `seconds` of CPU time. Throws `Unavailable` if it was too slow, and that may be the machine's fault. */
export async function timed(
  container: Pick<Container, "run">,
  script: string,
  {
    seconds,
    args = [],
    ...options
  }: CommandOptions & { readonly seconds: number; readonly args?: readonly string[] },
): Promise<Execution> {
  const execution = await container.run(limited, {
    ...options,
    args: [String(kernelSecondsFor(seconds)), script, ...args],
    seconds: clockSecondsFor(seconds),
  });
  const times = timesPattern.exec(execution.stderr.slice(-200));
  if (times === null) {
    const listed = await container.run(listAndEnd, { seconds: slackSeconds, bytesMax: 4e6 });
    if (execution.ending === "time" && !(hasSucceeded(listed) && hasStalledItself(listed.stdout, seconds)))
      throw new Unavailable("The machine was too busy to finish a run in time.");
    // The output of `times` is missing. Unless the student's code killed the shell that prints it (status 137), the engine lost it.
    if (execution.ending === "exited" && execution.status !== 137)
      throw new Unavailable("The container engine lost a run's output.");
    return execution;
  }
  const [minutes = 0, rest = 0, systemMinutes = 0, systemRest = 0] = times.slice(5).map(Number);
  const ended = { ...execution, stderr: execution.stderr.slice(0, -times[0].length) };
  if (60 * (minutes + systemMinutes) + rest + systemRest > seconds) return { ...ended, ending: "time" };
  // The script has ended, so it's the engine that was slow. Podman is, while it saves an image.
  if (execution.ending === "time") throw new Unavailable("The container engine didn't answer in time.");
  // The kernel ends a process that has too much memory with this signal.
  return execution.ending === "exited" && execution.status === 137 ? { ...ended, ending: "memory" } : ended;
}
