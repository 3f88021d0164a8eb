/** Clients that also run inside a pod, from their source text. So they can't use anything outside themselves. */

export interface Target {
  readonly url: string;
  /** An admin's session. */
  readonly token: string;
}

export interface LoadResult {
  requests: number;
  slowestMs: number;
  /** Requests without status 200, and confirmed writes that were gone later. */
  readonly failures: string[];
}

/** Writes and reads until `stop` resolves, just below a session's rate limit. It never repeats a request. */
export async function steadyLoad({ url, token }: Target, stop: Promise<unknown>): Promise<LoadResult> {
  // Not at the top of the file, which the pod doesn't get.
  const { setTimeout: sleep } = await import("node:timers/promises");
  const result: LoadResult = { requests: 0, slowestMs: 0, failures: [] };
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  let isStopped = false;
  void stop.then(() => {
    isStopped = true;
  });

  /** The probe's version, which counts its writes. Null if the request failed. */
  async function send(path: string, init: RequestInit = {}): Promise<number | null> {
    const began = performance.now();
    result.requests++;
    try {
      const signal = AbortSignal.timeout(30_000);
      const response = await fetch(`${url}/api/v1/cluster/${path}`, { ...init, headers, signal });
      const text = await response.text();
      if (response.status === 200) return (JSON.parse(text) as { version: number }).version;
      result.failures.push(`${response.status} ${text}`);
    } catch (error) {
      result.failures.push(String((error as Error).cause ?? error));
    } finally {
      result.slowestMs = Math.max(result.slowestMs, Math.round(performance.now() - began));
    }
    return null;
  }

  async function client(key: string): Promise<void> {
    let confirmed = 0;
    while (!isStopped) {
      const body = JSON.stringify({ key, value: "written" });
      confirmed = (await send("write-probe", { method: "POST", body })) ?? confirmed;
      const found = await send(`read-probe?key=${key}&strong=true`);
      if (found !== null && found < confirmed) result.failures.push(`${key} lost write ${confirmed}`);
      await sleep(500);
    }
  }

  await Promise.all(["a", "b", "c", "d"].map(client));
  return result;
}

/** Holds `count` connections for live updates until `stop` resolves. */
export async function openSockets(
  { url, token, count }: Target & { readonly count: number },
  stop: Promise<unknown>,
): Promise<null> {
  // Node's WebSocket takes headers in place of the protocols.
  const options = { headers: { authorization: `Bearer ${token}` } } as unknown as string[];
  const address = `${url.replace("http", "ws")}/api/v1/live`;
  const sockets = Array.from({ length: count }, () => new WebSocket(address, options));
  await stop;
  for (const socket of sockets) socket.close();
  return null;
}
