/** `lyceum serve --roles tutor` runs the language models of a school on another machine. Its data folder only holds downloaded models. */
import { systemClock as clock } from "#base/clock.ts";
import { localHost } from "#engines/chat/host.ts";
import { startTutoringServer } from "#engines/chat/remote/server.ts";
import { createLog } from "../log.ts";
import { modelFilesIn } from "../open-models.ts";
import { openServedCertificate } from "../served-certificate.ts";
import { type Config, ConfigError } from "../settings/config.ts";
import { refuseClearText } from "../settings/exposure.ts";
import { openTracing } from "../telemetry/open-tracing.ts";
import { untilStopped } from "./run-node.ts";

/** A node that is behind the others must not delete the model that they use. */
const graceMs = 20_000;

/** Runs until a signal arrives. Returns the exit status. */
export async function serveTutor(config: Config): Promise<number> {
  const { host, grpcPort: port, tutorToken: token, tlsCert: cert, tlsKey: key } = config;
  if (token === null)
    throw new ConfigError(
      "A tutoring server needs LYCEUM_TUTOR_TOKEN. Create one with: openssl rand -hex 32",
    );
  refuseClearText(config);
  const log = createLog(config.logLevel);
  const tracing = await openTracing(config, log);
  const certificate =
    cert === null || key === null ? null : await openServedCertificate({ files: { cert, key }, clock, log });
  const files = modelFilesIn(config, clock, graceMs);
  const models = localHost({ ...config, clock, files });
  const server = await startTutoringServer(models, { host, port, token, tls: certificate?.pair ?? null });
  certificate?.onChange(server.setCertificate);
  const close = async () => {
    certificate?.close();
    await server.close();
    await models.close();
    await files.close();
  };
  const stopped = untilStopped({ close, reload: async () => certificate?.reload() }, log);
  log("info", "listening", { grpc: { host, port: server.port }, pid: process.pid });
  return stopped.finally(tracing.close);
}
