/** `lyceum serve` runs a school in production. */

import { existsSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { Unavailable } from "#engines/errors.ts";
import type { Log } from "#kernel/declare/log.ts";
import { setUpToken } from "#slices/identity/api.ts";
import { openNode } from "../compose.ts";
import { createLog } from "../log.ts";
import { applyMemoryLimit } from "../processes/memory-limit.ts";
import { defaultProcessCount } from "../processes/process-count.ts";
import type { Config } from "../settings/config.ts";
import { contentHostFindings } from "../settings/content-host.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { refuseClearText, refuseLonelyRoles, refusePlainAddress } from "../settings/exposure.ts";
import { needsOfRoles } from "../settings/roles.ts";
import { openTracing } from "../telemetry/open-tracing.ts";
import { installedWeb } from "../web-build.ts";
import { isSetUp } from "./is-set-up.ts";
import { goLive } from "./run-node.ts";
import { ownUser, requireReadable } from "./service-user.ts";

const againMs = 1_000;

/** Runs until a signal arrives. Returns the exit status. */
export async function serve(config: Config): Promise<number> {
  if (needsOfRoles(config.roles).serves !== "monitoring") refuseClearText(config);
  refusePlainAddress(config);
  refuseLonelyRoles(config);
  // In a container, root often serves a folder that belongs to someone else.
  requireReadable(config, ownUser());
  const log = createLog(config.logLevel);
  for (const { message } of await contentHostFindings(config)) log("warn", message);
  await using https =
    config.domain === null
      ? null
      : await (await import("../acme/automatic-https.ts")).openAutomaticHttps(config, log);
  const tracing = await openTracing(config, log);
  const webRoot = config.webRoot ?? (await installedWeb((line) => log("warn", line)));
  if (config.peers.length > 0)
    await (await import("../cluster/find-cluster.ts")).findCluster(config, { log });
  const processes = config.processes ?? defaultProcessCount();
  applyMemoryLimit({ ...config, processes }, log);
  const node = await openNode({ config: { ...config, processes }, log, webRoot });
  const { stopped } = await goLive(node, log).catch(async (error: unknown) => {
    await node.close();
    throw error;
  });
  https?.keepRenewed(node.reload);
  offerSetUp(node).catch((error: unknown) =>
    log("error", "couldn't show how to set up the school", {
      err: error instanceof Error ? error.message : String(error),
    }),
  );
  finishDemo(node, config, log).catch((err: unknown) =>
    log("error", "couldn't finish the demo school", { err }),
  );
  return await stopped.finally(tracing.close);
}

type OpenNode = Awaited<ReturnType<typeof openNode>>;

/** Finishes creating a demo school that was interrupted. Otherwise its pages would say forever that courses are being added. */
async function finishDemo(node: OpenNode, config: Config, log: Log): Promise<void> {
  if (!existsSync(dataPathsOf(config).demoUnfinished)) return;
  const { resumeDemo } = await import("../demo/first-start.ts");
  const demo = await resumeDemo({ node, config, log, say: (line) => log("info", line.trim()) });
  await demo?.finish();
}

/**
 * Explains how to set up a school without an admin. A node that starts before the others can't know this yet, so it
 * keeps asking.
 */
async function offerSetUp(node: OpenNode): Promise<void> {
  for (;;) {
    try {
      if (!(await isSetUp(node.kernel))) await printSetUpLink(node);
      return;
    } catch (error) {
      if (!(error instanceof Unavailable)) throw error;
      await setTimeout(againMs, undefined, { ref: false });
    }
  }
}

/** On standard error and not in the log, because anyone with the link can become an admin. */
async function printSetUpLink(node: OpenNode): Promise<void> {
  const token = await setUpToken(node.kernel.services.tokens, Date.now());
  process.stderr.write(
    "\nThis school isn't set up yet. To create the first admin, open this link. It works once and expires in a week:\n\n" +
      `  ${node.publicUrl()}/set-up#${token}\n\n`,
  );
}
