/** A node on this machine, as its own process: `lyceum serve` with its folder. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { dataPathsOf } from "../../settings/data-paths.ts";
import { answers, type ChildServer, startChildServer } from "./child-server.ts";
import type { NodeFolder } from "./node-folder.ts";

/** Nodes are started with the command `lyceum`, so that they have the same memory settings as anywhere else. */
const ownProgram = join(import.meta.dirname, "../../../../bin/lyceum.js");

export interface ChildNode extends ChildServer {
  readonly folder: NodeFolder;
  readonly url: string;
}

/** Starts the node. Its log goes to a file next to its folder. `environment` has more settings. With `start`, it creates the demo school if there is none, and is ready once that is complete. */
export function startChildNode(
  folder: NodeFolder,
  environment: NodeJS.ProcessEnv = {},
  command: "serve" | "start" = "serve",
  program = ownProgram,
): ChildNode {
  const { host, httpPort } = folder.config;
  const url = `http://${host}:${httpPort}`;
  const child = startChildServer({
    name: folder.name,
    command: [process.execPath, program, command, "--data", folder.path],
    logFile: `${folder.path}.log`,
    spawnOptions: { env: { ...environmentOfChild(), ...environment } },
    // A fleet's demo is created by a worker, which doesn't serve /demo/ready.
    isReady: async () =>
      (await answers(`${url}/readyz`)) &&
      (command === "serve" || !existsSync(dataPathsOf(folder.config).demoUnfinished)),
  });
  return Object.assign(child, { folder, url });
}

/** The nodes don't get the settings of the shell, because their folders have their own. Only the model is passed on. */
function environmentOfChild(): NodeJS.ProcessEnv {
  const others = Object.entries(process.env).filter(
    ([name]) => !name.startsWith("LYCEUM_") || name.startsWith("LYCEUM_EMBEDDING_"),
  );
  // The nodes share this machine.
  return { ...Object.fromEntries(others), LYCEUM_PROCESSES: "1", LYCEUM_EMBEDDING_THREADS: "1" };
}
