/** Calls the Kubernetes cluster that this process runs in, as its pod's service account. */
import { readFile } from "node:fs/promises";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { createWebSocketStream, WebSocket } from "ws";
import { z } from "zod";
import { Unavailable } from "../../errors.ts";

export interface ApiAddress {
  readonly host: string;
  readonly port: number;
}

export interface Exec {
  readonly command: readonly string[];
  readonly stdin: Iterable<Uint8Array> | AsyncIterable<Uint8Array>;
  readonly onOutput: (stream: "stdout" | "stderr", chunk: Buffer) => void | Promise<void>;
  readonly signal: AbortSignal;
}

/** Everything throws `Unavailable`. */
export interface KubernetesApi {
  readonly address: ApiAddress;
  /** Returns null if there is no such object. */
  call(method: "GET" | "POST" | "DELETE", path: string, body?: object): Promise<unknown>;
  /** Returns the command's exit status. The signal only stops listening: the command goes on. */
  exec(podPath: string, exec: Exec): Promise<number>;
}

const accountFolder = "/var/run/secrets/kubernetes.io/serviceaccount";
const timeoutMs = 30_000;

/** The first byte of each message in `v5.channel.k8s.io`. */
const channels = { stdin: 0, stdout: 1, stderr: 2, status: 3, close: 255 };

const Status = z.object({
  status: z.string(),
  message: z.string().default(""),
  details: z
    .object({ causes: z.array(z.object({ reason: z.string().optional(), message: z.string() })) })
    .partial()
    .optional(),
});

function exitStatusOf(json: string): number {
  const { status, message, details } = Status.parse(JSON.parse(json));
  if (status === "Success") return 0;
  const exit = details?.causes?.find(({ reason }) => reason === "ExitCode");
  if (exit === undefined) throw new Error(message);
  return Number(exit.message);
}

function unavailable(cause: unknown): never {
  throw new Unavailable(`Kubernetes failed: ${cause instanceof Error ? cause.message : cause}`, { cause });
}

export function kubernetesApi(address: ApiAddress): KubernetesApi {
  const authority = `${address.host.includes(":") ? `[${address.host}]` : address.host}:${address.port}`;
  // The credentials are read again for each call, because Kubernetes rotates the token.
  const credentials = async () => ({
    ca: await readFile(`${accountFolder}/ca.crt`),
    headers: { authorization: `Bearer ${await readFile(`${accountFolder}/token`, "utf8")}` },
  });

  async function call(method: string, path: string, body?: object): Promise<unknown> {
    const options = { ...(await credentials()), method, signal: AbortSignal.timeout(timeoutMs) };
    const response = await new Promise<IncomingMessage>((resolve, reject) =>
      request(`https://${authority}${path}`, options, resolve).on("error", reject).end(JSON.stringify(body)),
    );
    const reply: unknown = JSON.parse(await text(response));
    if (response.statusCode === 404 && method !== "POST") return null;
    if ((response.statusCode ?? 500) >= 300) throw new Error(Status.parse(reply).message);
    return reply;
  }

  async function exec(podPath: string, { command, stdin, onOutput, signal }: Exec): Promise<number> {
    const query = new URLSearchParams({ container: "run", stdin: "true", stdout: "true", stderr: "true" });
    for (const word of command) query.append("command", word);
    const options = { ...(await credentials()), handshakeTimeout: timeoutMs };
    const socket = new WebSocket(`wss://${authority}${podPath}/exec?${query}`, "v5.channel.k8s.io", options);
    const messages = createWebSocketStream(socket, { readableObjectMode: true, signal });
    async function* input() {
      for await (const chunk of stdin)
        for (let at = 0; at < chunk.length; at += 2 ** 16)
          yield Buffer.concat([Buffer.of(channels.stdin), chunk.subarray(at, at + 2 ** 16)]);
      yield Buffer.of(channels.close, channels.stdin);
    }
    // A program doesn't have to read its input.
    pipeline(input, messages, { end: false }).catch(() => {});
    for await (const message of messages as AsyncIterable<Buffer>) {
      const [channel, data] = [message[0], message.subarray(1)];
      if (data.length === 0) continue;
      if (channel === channels.status) return exitStatusOf(String(data));
      await onOutput(channel === channels.stdout ? "stdout" : "stderr", data);
    }
    throw new Error("The connection to the pod was closed.");
  }

  return {
    address,
    call: (...args) => call(...args).catch(unavailable),
    exec: (...args) => exec(...args).catch(unavailable),
  };
}
