/** How much CPU time tests cost. Much of it is spent in the servers, browsers and file readers that they start. */
import { readdirSync, readFileSync } from "node:fs";

/** Only Linux tells us what child processes have used. */
export const countsChildren = process.platform === "linux";
/** `USER_HZ`, which is the same on every architecture that Node runs on. */
const ticksPerSecond = 100;

/** The CPU seconds of this process so far. On Linux, with all its descendants, running or ended. */
export function cpuSeconds(): number {
  if (!countsChildren) {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1e6;
  }
  const all = readdirSync("/proc").map(Number).filter(Number.isInteger).flatMap(usageOf);
  const family = all.filter(({ pid }) => pid === process.pid);
  for (const { pid } of family) family.push(...all.filter(({ parent }) => parent === pid));
  return family.reduce((sum, { ticks }) => sum + ticks, 0) / ticksPerSecond;
}

/** Fields 4 and 14 to 17 of proc_pid_stat(5). Empty if the process has just ended. */
function usageOf(pid: number) {
  try {
    const line = readFileSync(`/proc/${pid}/stat`, "utf8");
    const fields = line
      .slice(line.lastIndexOf(")") + 2)
      .split(" ")
      .map(Number);
    return [{ pid, parent: fields[1], ticks: fields.slice(11, 15).reduce((sum, each) => sum + each) }];
  } catch {
    return [];
  }
}
