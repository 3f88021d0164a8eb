/**
 * The layers of one write, measured inside the leading node: a sync of the disk, an answer from the quorum, the store
 * below the transports, and the complete operation without a transport.
 */
import { randomBytes, randomUUID } from "node:crypto";
import fs from "node:fs";
import { join } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { tablesOf } from "#engines/store/port.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { quantile } from "./figures.ts";

export interface Layer {
  /** `sync`: write one frame and call fdatasync. `quorum`: a strong read of nothing. Then the store, then `call()`. */
  readonly layer: "sync" | "quorum" | "store" | "call";
  readonly clients: number;
  readonly durationMs: number;
  readonly valueBytes: number;
  /** The token of an admin. */
  readonly token: string;
  readonly folder: string;
}

export interface LayerFigures {
  readonly count: number;
  readonly perSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
}

interface Probes {
  cluster_probes: { key: string; value: string; version: number; written_at: number };
}

const keys = 1_000;
/** About what a command of this size adds to the log. */
const frameBytes = 1_024;

export async function runLayer(kernel: Kernel, options: Layer): Promise<LayerFigures> {
  const { clients, durationMs } = options;
  const step = stepOf(kernel, options);
  const latencies: number[] = [];
  let next = 0;
  const start = performance.now();
  const client = async () => {
    for (;;) {
      const called = performance.now();
      if (called - start >= durationMs) return;
      await step(next++);
      latencies.push(performance.now() - called);
    }
  };
  await Promise.all(Array.from({ length: clients }, client));
  const perSecond = (latencies.length / (performance.now() - start)) * 1_000;
  return {
    count: latencies.length,
    perSecond,
    p50Ms: quantile(latencies, 0.5),
    p99Ms: quantile(latencies, 0.99),
  };
}

function stepOf(kernel: Kernel, options: Layer): (sequence: number) => Promise<unknown> {
  const { valueBytes, token, folder } = options;
  const { store } = kernel;
  const keyOf = (sequence: number) => `bench-${sequence % keys}`;
  const textAt = (sequence: number) => `${sequence}:`.padEnd(valueBytes, "v");
  switch (options.layer) {
    case "sync": {
      const fd = fs.openSync(join(folder, "sync-probe"), "w");
      const bytes = Buffer.alloc(frameBytes, 1);
      fs.writeSync(fd, Buffer.alloc(frameBytes * keys));
      return async (sequence) => {
        fs.writeSync(fd, bytes, 0, bytes.length, (sequence % keys) * frameBytes);
        fs.fdatasyncSync(fd);
        // Without pauses, the others would think that the leader is dead.
        await nextTurn();
      };
    }
    case "quorum":
      return () => store.read(async () => null, { strong: true });
    case "store":
      return (sequence) =>
        store.write(async ({ database }) => {
          const value = textAt(sequence);
          await tablesOf<Probes>(database)
            .insertInto("cluster_probes")
            .values({ key: keyOf(sequence), value, version: 1, written_at: sequence })
            .onConflict((conflict) => conflict.column("key").doUpdateSet({ value, written_at: sequence }))
            .execute();
        });
    case "call":
      return (sequence) =>
        kernel.call({
          operation: "cluster.writeProbe",
          input: { key: keyOf(sequence), value: textAt(sequence) },
          token,
          idempotencyKey: randomUUID(),
          atLeast: null,
          requestId: "bench",
          origin: { transport: "internal", address: null, agent: null },
        });
  }
}

export interface Fill {
  readonly layer: "fill";
  /** How much random data to write, in rows of 4 KB. */
  readonly bytes: number;
}

const rowBytes = 4_096;
const rowsPerCommand = 64;
const fillClients = 4;

/** Fills the store with rows that no client knows, as much at a time as a command may write. */
export async function fill({ store }: Kernel, { bytes }: Fill): Promise<void> {
  const rows = Math.ceil(bytes / rowBytes);
  let next = 0;
  const client = async () => {
    while (next < rows) {
      const first = next;
      next += rowsPerCommand;
      const values = Array.from({ length: Math.min(rowsPerCommand, rows - first) }, (_, place) => ({
        key: `fill-${first + place}`,
        value: randomBytes((rowBytes * 3) / 4).toString("base64"),
        version: 1,
        written_at: 0,
      }));
      await store.write(({ database }) =>
        tablesOf<Probes>(database)
          .insertInto("cluster_probes")
          .values(values)
          .onConflict((conflict) => conflict.column("key").doNothing())
          .execute(),
      );
    }
  };
  await Promise.all(Array.from({ length: fillClients }, client));
}
