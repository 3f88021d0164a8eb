/**
 * One write to one node, through each of our transports and each of etcd's. The benchmarks' clients use these. Keys and
 * values have the same size for every server. Ours include a session and an idempotency key, as real clients do.
 */
import http from "node:http";
import { join } from "node:path";
import { Client, credentials, Metadata } from "@grpc/grpc-js";
import { loadSync, type PackageDefinition, type ServiceDefinition } from "@grpc/proto-loader";
import { present } from "#base/assert.ts";

export type WriteKind = "http" | "grpc" | "etcd" | "etcd-http";

/** Resolves when the write is acknowledged. `id` is its idempotency key, if the server has such a thing. */
export type Write = (key: string, value: string, id: string) => Promise<void>;

export interface WriterOptions {
  /** Our two transports, etcd's gRPC, and etcd's JSON over HTTP. */
  readonly kind: WriteKind;
  /** `host:port`. */
  readonly address: string;
  readonly token: string | null;
  /** Clients of the same channel share a connection. */
  readonly channel: number;
  /** Stops waiting after this time. Null to wait forever. */
  readonly deadlineMs: number | null;
}

export function writerOf(options: WriterOptions): Write {
  switch (options.kind) {
    case "http":
      return httpWriter(options, "/api/v1/cluster/write-probe", (key, value) => ({ key, value }));
    case "etcd-http":
      return httpWriter(options, "/v3/kv/put", (key, value) => ({
        key: Buffer.from(key).toString("base64"),
        value: Buffer.from(value).toString("base64"),
      }));
    case "grpc":
      return grpcWriter(ourWrite, options, (key, value) => ({ key, value }));
    case "etcd":
      return grpcWriter(etcdPut, options, (key, value) => ({
        key: Buffer.from(key),
        value: Buffer.from(value),
      }));
  }
}

/** A separate keep-alive connection with Node's own HTTP client. */
function httpWriter(
  { address, token, deadlineMs }: WriterOptions,
  path: string,
  bodyOf: (key: string, value: string) => object,
): Write {
  const [host, port] = address.split(":");
  const agent = new http.Agent({ keepAlive: true, maxSockets: 1 });
  return (key, value, id) =>
    new Promise((resolve, reject) => {
      const body = JSON.stringify(bodyOf(key, value));
      const headers = {
        "content-type": "application/json",
        "content-length": Buffer.byteLength(body),
        ...(token === null ? {} : { authorization: `Bearer ${token}`, "idempotency-key": id }),
      };
      const options = { agent, host, port, path, method: "POST", headers, timeout: deadlineMs ?? 0 };
      const request = http.request(options, (response) => {
        const { statusCode } = response;
        let text = "";
        response.setEncoding("utf8").on("data", (chunk: string) => {
          text += chunk;
        });
        response.on("error", reject).on("end", () => {
          if (statusCode === 200) resolve();
          else reject(new Error(`${path} answered ${statusCode}: ${text}`));
        });
      });
      request.on("timeout", () => request.destroy(new Error(`no answer within ${deadlineMs} ms`)));
      request.on("error", reject).end(body);
    });
}

interface Method {
  readonly folder: string;
  readonly file: string;
  readonly service: string;
  readonly method: string;
}

const etcdPut: Method = {
  folder: import.meta.dirname,
  file: "kv.proto",
  service: "etcdserverpb.KV",
  method: "Put",
};
const ourWrite: Method = {
  folder: join(import.meta.dirname, "../../proto"),
  file: "lyceum/v1/raft_service.proto",
  service: "lyceum.v1.RaftService",
  method: "WriteProbe",
};
const channels = new Map<string, Client>();
const channelOptions = {
  // Without this, channels to the same address would share a connection.
  "grpc.use_local_subchannel_pool": 1,
  "grpc.initial_reconnect_backoff_ms": 100,
  "grpc.min_reconnect_backoff_ms": 100,
  "grpc.max_reconnect_backoff_ms": 200,
};

/** By file. Loading ours for each of 512 clients would take gigabytes. */
const definitions = new Map<string, PackageDefinition>();

function grpcWriter(
  { folder, file, service, method }: Method,
  { token, address, channel, deadlineMs }: WriterOptions,
  messageOf: (key: string, value: string) => object,
): Write {
  const definition = definitions.get(file) ?? loadSync(file, { includeDirs: [folder] });
  definitions.set(file, definition);
  const { path, requestSerialize, responseDeserialize } = present(
    (definition[service] as ServiceDefinition | undefined)?.[method],
    `${service}/${method}`,
  );
  const name = `${address}#${channel}`;
  const client = channels.get(name) ?? new Client(address, credentials.createInsecure(), channelOptions);
  channels.set(name, client);
  return (key, value, id) =>
    new Promise((resolve, reject) => {
      const metadata = new Metadata();
      if (token !== null) {
        metadata.set("authorization", `Bearer ${token}`);
        metadata.set("idempotency-key", id);
      }
      client.makeUnaryRequest(
        path,
        requestSerialize,
        responseDeserialize,
        messageOf(key, value),
        metadata,
        deadlineMs === null ? {} : { deadline: Date.now() + deadlineMs },
        (error) => (error === null ? resolve() : reject(error)),
      );
    });
}
