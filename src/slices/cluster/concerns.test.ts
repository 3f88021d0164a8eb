import assert from "node:assert/strict";
import test from "node:test";
import { dayMs } from "#base/time-units.ts";
import { concernsOf } from "./concerns.ts";

const now = 1_800_000_000_000;
const clocks = { offMs: new Map<string, number>(), apartMs: 0 };
const node = (id: string, certificateExpiresAt: number | null) =>
  ({
    id,
    role: "voter",
    isReachable: true,
    behindMs: null,
    diskFreeBytes: null,
    certificateExpiresAt,
  }) as const;

test("a certificate that was not renewed is a concern two weeks ahead, and once it has expired", () => {
  const nodes = [
    node("without", null),
    node("fresh", now + 60 * dayMs),
    node("forgotten", now + 5 * dayMs),
    node("expired", now - dayMs),
  ];
  assert.deepEqual(concernsOf(nodes, clocks, now), [
    { kind: "certificate_expires", nodeId: "forgotten", durationMs: 5 * dayMs },
    { kind: "certificate_expired", nodeId: "expired", durationMs: dayMs },
  ]);
});

test("a disk with less than 1 GiB free is a concern", () => {
  const nodes = [1024 ** 3, 5_000, 0].map((diskFreeBytes) => ({
    ...node(`${diskFreeBytes}`, null),
    diskFreeBytes,
  }));
  assert.deepEqual(concernsOf(nodes, clocks, now), [
    { kind: "disk_low", nodeId: "5000", durationMs: 0 },
    { kind: "disk_low", nodeId: "0", durationMs: 0 },
  ]);
});
