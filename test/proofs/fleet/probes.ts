/** Does what people do, several times a second and without any retry, and notes how long each thing didn't work. */
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { WebSocket } from "ws";
import type { ClusterState } from "#app/cluster/status.ts";

const everyMs = 300;
const key = "fleet-proof";

export const probeNames = ["Reading", "Saving", "Uploading", "Live updates"] as const;
type ProbeName = (typeof probeNames)[number];

export interface Seen {
  /** The longest time between two successes. */
  readonly pausesMs: Record<ProbeName, number>;
  /** Statuses and messages of the requests that failed, each with how often. */
  readonly errors: Map<string, number>;
  /** What the cluster page said. */
  readonly problems: Set<string>;
}

/** `token` is an admin's. */
export function startProbes(url: string, token: string) {
  const authorization = `Bearer ${token}`;
  const stopping = new AbortController();
  const { signal } = stopping;
  const workedAt = new Map(probeNames.map((name) => [name, performance.now()]));
  const nothingSeen = (): Seen => ({
    pausesMs: { Reading: 0, Saving: 0, Uploading: 0, "Live updates": 0 },
    errors: new Map(),
    problems: new Set(),
  });
  let seen = nothingSeen();
  let saves = 0;

  function worked(name: ProbeName): void {
    const now = performance.now();
    seen.pausesMs[name] = Math.max(seen.pausesMs[name], now - (workedAt.get(name) ?? now));
    workedAt.set(name, now);
  }

  async function request(path: string, init: RequestInit = {}): Promise<{ headers: Headers; body: string }> {
    const headers = { authorization, ...init.headers };
    const response = await fetch(new URL(path, url), { ...init, headers, signal });
    const body = await response.text();
    if (response.ok) return { headers: response.headers, body };
    const detail = body.startsWith("{") ? (JSON.parse(body) as { detail: string }).detail : "from HAProxy";
    throw new Error(`${response.status} ${detail}`);
  }

  async function repeat(name: ProbeName | null, act: () => Promise<unknown>): Promise<void> {
    for (; !signal.aborted; await sleep(everyMs))
      try {
        await act();
        if (name !== null) worked(name);
      } catch (error) {
        const message = error instanceof TypeError ? "no connection" : (error as Error).message;
        if (name !== null) seen.errors.set(message, (seen.errors.get(message) ?? 0) + 1);
      }
  }

  const save = () =>
    request("/api/v1/cluster/write-probe", {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify({ key, value: `${++saves}` }),
    });

  /** The two requests can reach different nodes. */
  async function upload(): Promise<void> {
    const body = randomUUID();
    const tus = { "tus-resumable": "1.0.0" };
    const created = await request("/api/v1/uploads", {
      method: "POST",
      headers: { ...tus, "upload-length": `${body.length}`, "upload-metadata": `filename ${btoa("a.txt")}` },
    });
    const path = created.headers.get("location") ?? "";
    const headers = { ...tus, "upload-offset": "0", "content-type": "application/offset+octet-stream" };
    await request(path, { method: "PATCH", headers, body });
  }

  /** One connection, which watches what `save` changes. */
  async function watch(): Promise<void> {
    const socket = new WebSocket(`${url}/api/v1/live`, { headers: { authorization } });
    const watched = { id: key, read: "cluster.readProbe", input: { key }, digest: "none" };
    socket.on("open", () => socket.send(JSON.stringify({ watch: [watched] })));
    socket.on("message", (data) => {
      const { type } = JSON.parse(String(data)) as { type: string };
      if (type === "changed") worked("Live updates");
      // Pages try a refused read again, too.
      if (type === "refused") socket.terminate();
    });
    await once(socket, "close", { signal }).finally(() => socket.terminate());
  }

  async function lookAtCluster(): Promise<void> {
    const { fleet } = JSON.parse((await request("/api/v1/cluster/get-cluster")).body) as ClusterState;
    // Which nodes say so changes with each heartbeat.
    for (const { title } of fleet?.problems ?? [])
      seen.problems.add(title.replace(/^.* can't use/, "… can't use"));
    await sleep(1_000);
  }

  const running = Promise.all([
    repeat("Reading", () => request("/api/v1/courses/list-courses")),
    repeat("Saving", save),
    repeat("Uploading", upload),
    repeat(null, watch),
    repeat(null, lookAtCluster),
  ]);
  return {
    /** Waits until everything works, and returns what was seen since the last call. */
    async take(): Promise<Seen> {
      const since = performance.now();
      const failing = () => probeNames.filter((name) => (workedAt.get(name) ?? 0) < since);
      for (; failing().length > 0; await sleep(100))
        if (performance.now() - since > 90_000)
          throw new Error(`${failing().join(", ")} didn't recover: ${[...seen.errors.keys()].join("; ")}`);
      const taken = seen;
      seen = nothingSeen();
      return taken;
    },
    async stop(): Promise<void> {
      stopping.abort();
      await running;
    },
  };
}
