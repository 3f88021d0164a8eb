/** `lyceum serve --roles tutor` runs the language models of a school on another machine. Its data folder only holds downloaded models. */
import { systemClock as clock } from "#base/clock.ts";
import { localHost } from "#engines/language-models/host.ts";
import { startTutoringServer } from "#engines/language-models/remote/server.ts";
import { modelFilesIn } from "../open-models.ts";
import { type Config, ConfigError } from "../settings/config.ts";
import { serveAlone } from "./serve-alone.ts";

/** A grace period before model files are deleted, so that a node with outdated settings can't delete a model that the others use. */
const graceMs = 20_000;

/** Runs until a signal arrives. Returns the exit status. */
export async function serveTutor(config: Config): Promise<number> {
  const { host, grpcPort: port, tutorToken: token } = config;
  if (token === null)
    throw new ConfigError(
      "A tutoring server needs LYCEUM_TUTOR_TOKEN. Create one with: openssl rand -hex 32",
    );
  return serveAlone(config, "grpc", async (tls) => {
    const files = modelFilesIn(config, clock, graceMs);
    const models = localHost({ ...config, clock, files });
    const server = await startTutoringServer(models, { host, port, token, tls });
    const close = async () => {
      await server.close();
      await models.close();
      await files.close();
    };
    return { ...server, close };
  });
}
