/** `lyceum serve --roles tutor` runs the language models of a school on another machine. It opens no data folder. */
import { systemClock as clock } from "#base/clock.ts";
import { localHost } from "#engines/chat/host.ts";
import { startTutoringServer } from "#engines/chat/remote/server.ts";
import { createLog } from "../log.ts";
import { openServedCertificate } from "../served-certificate.ts";
import { type Config, ConfigError } from "../settings/config.ts";
import { refuseClearText } from "../settings/exposure.ts";
import { untilStopped } from "./run-node.ts";

/** Runs until a signal arrives. Returns the exit status. */
export async function serveTutor(config: Config): Promise<number> {
  const { host, grpcPort: port, tutorToken: token, tlsCert: cert, tlsKey: key } = config;
  if (token === null)
    throw new ConfigError(
      "A tutoring server needs LYCEUM_TUTOR_TOKEN. Create one with: openssl rand -hex 32",
    );
  refuseClearText(config);
  const log = createLog(config.logLevel);
  const certificate =
    cert === null || key === null ? null : await openServedCertificate({ files: { cert, key }, clock, log });
  const models = localHost({ ...config, clock });
  const server = await startTutoringServer(models, { host, port, token, tls: certificate?.pair ?? null });
  certificate?.onChange(server.setCertificate);
  const close = async () => {
    certificate?.close();
    await server.close();
    await models.close();
  };
  const stopped = untilStopped({ close, reload: async () => certificate?.reload() }, log);
  log("info", "listening", { grpc: { host, port: server.port }, pid: process.pid });
  return stopped;
}
