// npm starts commands through a shell. If npm is stopped, it only stops the shell. If it's killed, both keep running. So
// without this, killing `npm start` or `npm run cluster` would leave the server running.
import { spawnSync } from "node:child_process";

const lookMs = 1_000;

/** If npm has started this process, its end counts as SIGTERM. Without npm, a server can outlive its shell. */
export function stopWithNpm() {
  if (process.env.npm_command === undefined) return;
  const parent = process.ppid;
  const npm = shellsParent(parent) ?? parent;
  const look = setInterval(() => {
    if (process.ppid === parent && isRunning(npm)) return;
    clearInterval(look);
    // On Windows, a real signal would end the process without calling its listeners.
    if (!process.emit("SIGTERM", "SIGTERM")) process.kill(process.pid, "SIGTERM");
  }, lookMs);
  look.unref();
}

/**
 * The parent of this process if it's a shell, otherwise null.
 * @param {number} pid
 */
function shellsParent(pid) {
  const { stdout } = spawnSync("ps", ["-o", "ppid=,comm=", "-p", String(pid)], { encoding: "utf8" });
  const found = /^\s*([1-9]\d*)\s+\S*sh$/.exec((stdout ?? "").trim());
  return found === null ? null : Number(found[1]);
}

/** @param {number} pid */
function isRunning(pid) {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return error instanceof Error && "code" in error && error.code === "EPERM";
  }
}
