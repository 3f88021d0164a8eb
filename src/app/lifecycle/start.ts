/** `npm start` runs the demo school on this machine and prints how to sign in. The first start creates it. */
import { readFile } from "node:fs/promises";
import { openNode } from "../compose.ts";
import { beginDemo } from "../demo/first-start.ts";
import { people, shownAccounts } from "../demo/school.ts";
import { createLog } from "../log.ts";
import { applyMemoryLimit } from "../processes/memory-limit.ts";
import type { Config } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { refuseLonelyRoles, refuseOpenDemo, refusePlainAddress } from "../settings/exposure.ts";
import { openTracing } from "../telemetry/open-tracing.ts";
import { builtWeb } from "../web-build.ts";
import { goLive } from "./run-node.ts";

/** Runs the demo school until a signal arrives. Returns the exit status. */
export async function start(config: Config): Promise<number> {
  refuseOpenDemo(config);
  refusePlainAddress(config);
  refuseLonelyRoles(config);
  const isTerminal = process.stdout.isTTY === true;
  // People at a terminal get the text for them. Programs read the line with the addresses.
  const log = createLog(isTerminal && config.logLevel === "info" ? "warn" : config.logLevel);
  const say = (line: string) => process.stderr.write(`${line}\n`);

  const tracing = await openTracing(config, log);
  const webRoot = config.webRoot ?? (await builtWeb(say));
  // Browsers don't create passkeys for an IP address.
  const hostName = config.host === "127.0.0.1" ? "localhost" : undefined;
  applyMemoryLimit(config, log);
  const node = await openNode({ config, log, webRoot, hostName });
  const closing = async (error: unknown) => {
    await node.close();
    throw error;
  };
  const demo = await beginDemo({ node, config, log, say }).catch(closing);
  const { addresses, stopped } = await goLive(node, log).catch(closing);
  if (addresses !== null) say(await banner(config, node.publicUrl(), addresses.grpc));
  void demo?.finish();
  return stopped.finally(tracing.close);
}

async function banner(
  config: Config,
  url: string,
  grpc: { readonly host: string; readonly port: number },
): Promise<string> {
  const { demoPassword, data } = dataPathsOf(config);
  const password = await readFile(demoPassword, "utf8").catch(() => null);
  const accounts = shownAccounts.map((key) => people[key]);
  const width = Math.max(...accounts.map(({ email }) => email.length));
  const signIn =
    password === null
      ? [
          config.databaseUrl === null
            ? "  This folder contains your own school. Sign in with one of its accounts."
            : "  This node has joined the school in the database. Sign in with one of its accounts.",
        ]
      : [
          "  Sign in with any of these accounts. They all have the password",
          `      ${password.trim()}`,
          "",
          ...accounts.map(
            ({ email, name, roles }) => `      ${email.padEnd(width)}  ${name}, ${roles.join(" and ")}`,
          ),
          "",
          "  To start your own school, stop this and run:  npm run school",
        ];
  return [
    "",
    `  Lyceum is running at  ${url}`,
    "",
    ...signIn,
    "",
    `  The tutor quotes your courses. For explanations, an admin can download a model at ${url}/language-models`,
    "",
    `  API reference ${url}/docs   gRPC ${grpc.host}:${grpc.port}   Data ${data}`,
    `  Press Ctrl-C to stop. To start over, delete the data folder${config.databaseUrl === null ? "" : " and use an empty database"}.`,
    "",
  ].join("\n");
}
