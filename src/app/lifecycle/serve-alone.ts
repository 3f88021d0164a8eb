/** The life of a server that works for a school on other machines, and has none of its data. */
import { systemClock as clock } from "#base/clock.ts";
import type { Log } from "#kernel/declare/log.ts";
import { createLog } from "../log.ts";
import { openServedCertificate, type TlsPair } from "../served-certificate.ts";
import type { Config } from "../settings/config.ts";
import { refuseClearText } from "../settings/exposure.ts";
import { openTracing } from "../telemetry/open-tracing.ts";
import { untilStopped } from "./run-node.ts";

interface Server {
  readonly port: number;
  setCertificate(tls: TlsPair): void;
  close(): Promise<void>;
}

/** Runs until a signal arrives. Returns the exit status. */
export async function serveAlone(
  config: Config,
  protocol: "grpc" | "http",
  start: (tls: TlsPair | null, log: Log) => Promise<Server>,
): Promise<number> {
  const { host, tlsCert: cert, tlsKey: key } = config;
  refuseClearText(config);
  const log = createLog(config.logLevel);
  const tracing = await openTracing(config, log);
  const certificate =
    cert === null || key === null ? null : await openServedCertificate({ files: { cert, key }, clock, log });
  const server = await start(certificate?.pair ?? null, log);
  certificate?.onChange(server.setCertificate);
  const close = async () => {
    certificate?.close();
    await server.close();
  };
  const stopped = untilStopped({ close, reload: async () => certificate?.reload() }, log);
  log("info", "listening", { [protocol]: { host, port: server.port }, pid: process.pid });
  return stopped.finally(tracing.close);
}
