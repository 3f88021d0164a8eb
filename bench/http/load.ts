/** The load, in its own process: 64 connections that ask as fast as they get answers. Prints one line of JSON. */
import autocannon from "autocannon";

const { url, method, token, durationMs, paths } = JSON.parse(process.argv[2] ?? "") as {
  url: string;
  method: "GET" | "POST";
  token: string | null;
  durationMs: number;
  /** Reads these in turn, instead of the path of `url`. */
  paths?: string[];
};
const run = `${Date.now()}`;
let sequence = 0;
const headers: Record<string, string> = {
  "content-type": "application/json",
  ...(token === null ? {} : { authorization: `Bearer ${token}` }),
};
// Every command is different and has its own key, as from real clients.
const command = (request: autocannon.Request): autocannon.Request => {
  const number = `${run}-${++sequence}`;
  const body = JSON.stringify({
    code: number,
    term: "Now",
    title: "A course",
    summary: "Of some length. ".repeat(8),
  });
  return { ...request, body, headers: { ...headers, "idempotency-key": number } };
};
const result = await autocannon({
  url,
  connections: 64,
  duration: durationMs / 1_000,
  requests: paths?.map((path) => ({ method, headers, path })) ?? [
    method === "GET" ? { method, headers } : { method, headers, setupRequest: command },
  ],
});
const answered = result["2xx"];
if (result.non2xx > 0 || result.errors > 0 || answered === 0)
  throw new Error(`${result.non2xx} refused, ${result.errors} broken off, ${answered} answered`);
console.log(JSON.stringify({ perSecond: answered / result.duration, p99Ms: result.latency.p99 }));
