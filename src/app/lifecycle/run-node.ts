/** The life of a node's process: it opens, listens, logs its addresses, and closes cleanly. */

import { flushCompileCache } from "node:module";
import { constants } from "node:os";
import type { Log } from "#kernel/declare/log.ts";
import type { Addresses, Node } from "../compose.ts";
import { onStopSignals } from "./stop-signals.ts";

/** How long requests can take to finish once the ports are closed. Then the process ends. Nothing confirmed is lost. */
const finishMsMax = 15_000;

/** Exit statuses in addition to `failureTable` (sysexits.h). */
export const exits = { ok: 0, unavailable: 69, fault: 70, folderRefused: 73, badConfig: 78 } as const;

/** Starts listening and the background work, and logs the addresses. `stopped` resolves with the exit status. */
export async function goLive(
  node: Node,
  log: Log,
): Promise<{ readonly addresses: Addresses | null; readonly stopped: Promise<number> }> {
  const addresses = await node.listen();
  node.start();
  // First, because a program that reads the line below may send a signal immediately.
  const stopped = untilStopped(node, log);
  log("info", "listening", { ...(addresses ?? {}), publicUrl: node.publicUrl(), pid: process.pid });
  return { addresses, stopped };
}

/** Resolves with an exit status once the node has stopped. A second signal stops it immediately. */
export function untilStopped(
  node: Pick<Node, "close" | "reload"> & Partial<Pick<Node, "left" | "drainMs">>,
  log: Log,
): Promise<number> {
  // Node would keep the compiled code in memory, and only save it at a clean exit.
  flushCompileCache();
  return new Promise((resolve) => {
    let stopping = false;
    const stop = (why: string) => {
      if (stopping) return;
      stopping = true;
      log("info", "stopping", { why });
      const waitedMs = (node.drainMs ?? 0) + finishMsMax;
      const impatient = setTimeout(() => {
        log("warn", "some requests didn't finish in time", { waitedMs });
        process.exit(exits.unavailable);
      }, waitedMs);
      impatient.unref();
      node.close().then(
        () => {
          log("info", "stopped");
          resolve(exits.ok);
        },
        (error: unknown) => {
          log("error", "stopping failed", {
            err: error instanceof Error ? (error.stack ?? error.message) : String(error),
          });
          resolve(1);
        },
      );
    };
    onStopSignals({
      stop,
      stopAtOnce(signal) {
        log("warn", "stopped immediately", { signal });
        process.exit(128 + constants.signals[signal]);
      },
    });
    // A closed terminal ends its programs. For a service, the same signal means that a file has changed.
    process.on("SIGHUP", () => (process.stdout.isTTY ? stop("SIGHUP") : void node.reload()));
    node.left?.then(stop, (error: unknown) => {
      log("error", "this node was removed from its cluster, but couldn't save that", {
        err: String(error),
      });
      stop("this node was removed from its cluster");
    });
  });
}
