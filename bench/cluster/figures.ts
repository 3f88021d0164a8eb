/** Statistics for the benchmarks. */
import fs from "node:fs";

export function median(values: readonly number[]): number {
  return quantile(values, 0.5);
}

/** The value below which the share `at` of `values` lies, interpolated between the two nearest. */
export function quantile(values: readonly number[], at: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  const place = (sorted.length - 1) * at;
  const low = sorted[Math.floor(place)] ?? Number.NaN;
  const high = sorted[Math.ceil(place)] ?? Number.NaN;
  return low + (high - low) * (place - Math.floor(place));
}

/** Linux counts the time of processes in this many ticks per second. */
const ticksPerSecond = 100;

/** The processor time that `pids` have used so far, with all threads, in milliseconds (Linux). */
export function cpuMsOf(pids: readonly number[]): number {
  return pids.reduce((sum, pid) => sum + cpuMs(pid), 0);
}

/** The same for a process and all that it has started, also those that have ended (Linux). */
export function cpuMsOfTree(pid: number): number {
  const children = fs.readFileSync(`/proc/${pid}/task/${pid}/children`, "latin1").split(" ").filter(Boolean);
  const endedMs = cpuMs(pid, { from: 13 });
  try {
    return children.reduce((sum, child) => sum + cpuMsOfTree(Number(child)), cpuMs(pid) + endedMs);
  } catch (error) {
    if (children.every((child) => fs.existsSync(`/proc/${child}`))) throw error;
    // A child has just ended, so its time now counts for its parent.
    return cpuMsOfTree(pid);
  }
}

/** `from` is the field with the user time, after the program's name. The system time is the next (proc(5)). */
function cpuMs(pid: number, { from } = { from: 11 }): number {
  const text = fs.readFileSync(`/proc/${pid}/stat`, "latin1");
  // The second field is the program's name in brackets and may contain spaces.
  const fields = text.slice(text.lastIndexOf(")") + 2).split(" ");
  return ((Number(fields[from]) + Number(fields[from + 1])) * 1_000) / ticksPerSecond;
}

/** The memory that `pids` have now, in bytes (Linux). */
export function memoryOf(pids: readonly number[]): number {
  const kilobytes = (pid: number) =>
    Number(/^VmRSS:\s+(\d+)/m.exec(fs.readFileSync(`/proc/${pid}/status`, "latin1"))?.[1]);
  return pids.reduce((sum, pid) => sum + kilobytes(pid) * 1_024, 0);
}

/** The maximum memory of a process since its start, in bytes (Linux). */
export function memoryPeakOf(pid: number): number {
  const text = fs.readFileSync(`/proc/${pid}/status`, "latin1");
  return Number(/^VmHWM:\s+(\d+) kB/m.exec(text)?.[1] ?? Number.NaN) * 1_024;
}

export function perSecond(rate: number): string {
  return `${Math.round(rate).toLocaleString("en")}/s`;
}

export function milliseconds(value: number): string {
  return `${value < 10 ? value.toFixed(2) : value.toFixed(0)} ms`;
}

/** A quantile of times in milliseconds, as text. */
export function timeAt(times: readonly number[], share: number): string {
  return times.length === 0 ? "none" : `${quantile(times, share).toFixed(0)} ms`;
}
