/**
 * Problems although all nodes can be reached, such as a voter that never catches up or clocks that differ. Decided here
 * for the app, the command line, `lyceum doctor` and the metrics.
 */
import type { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import type { ClockVerdict } from "./clocks.ts";
import type { ClusterConcern, ClusterNode } from "./schema.ts";

type Concern = z.output<typeof ClusterConcern>;
type Node = Pick<
  z.output<typeof ClusterNode>,
  "id" | "role" | "isReachable" | "behindMs" | "diskFreeBytes" | "certificateExpiresAt"
>;

/** After this time, a voter that is behind isn't just busy. */
const behindMsMax = 10_000;

/** Most tools renew a month early. Two weeks before the end, a certificate was probably forgotten. */
export const certificateMsMin = 14 * dayMs;

/** With less space, a node will soon be read-only. */
export const diskFreeBytesMin = 1024 ** 3;

export function concernsOf(nodes: readonly Node[], clocks: ClockVerdict, now: number): Concern[] {
  return [
    ...lagConcerns(nodes),
    ...clockConcerns(clocks),
    ...certificateConcerns(nodes, now),
    ...diskConcerns(nodes),
  ];
}

function lagConcerns(nodes: readonly Node[]): Concern[] {
  return nodes.flatMap(({ id, role, isReachable, behindMs }): Concern[] =>
    role === "voter" && isReachable && behindMs !== null && behindMs > behindMsMax
      ? [{ kind: "behind", nodeId: id, durationMs: behindMs }]
      : [],
  );
}

function clockConcerns(clocks: ClockVerdict): Concern[] {
  if (clocks.offMs === null)
    return clocks.apartMs > 0 ? [{ kind: "clocks_differ", nodeId: null, durationMs: clocks.apartMs }] : [];
  return [...clocks.offMs].flatMap(([nodeId, offMs]): Concern[] =>
    offMs === 0
      ? []
      : [{ kind: offMs > 0 ? "clock_ahead" : "clock_behind", nodeId, durationMs: Math.abs(offMs) }],
  );
}

function certificateConcerns(nodes: readonly Node[], now: number): Concern[] {
  return nodes.flatMap(({ id, certificateExpiresAt }): Concern[] => {
    const leftMs = (certificateExpiresAt ?? Number.POSITIVE_INFINITY) - now;
    if (leftMs >= certificateMsMin) return [];
    const kind = leftMs < 0 ? "certificate_expired" : "certificate_expires";
    return [{ kind, nodeId: id, durationMs: Math.abs(leftMs) }];
  });
}

function diskConcerns(nodes: readonly Node[]): Concern[] {
  return nodes.flatMap(({ id, diskFreeBytes }): Concern[] =>
    diskFreeBytes !== null && diskFreeBytes < diskFreeBytesMin
      ? [{ kind: "disk_low", nodeId: id, durationMs: 0 }]
      : [],
  );
}
