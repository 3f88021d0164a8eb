/**
 * LTI both ways in a real browser that blocks third-party cookies, with software that others wrote: Lyceum launches a tool
 * built on ltijs, and Open edX's LTI library launches Lyceum. Needs npm, and Python 3.11 or later with venv. The first run
 * installs both into a cache folder. With LYCEUM_SCREENSHOTS, it keeps its screenshots in that folder.
 */
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isListening, startChildServer } from "#app/cluster/local/child-server.ts";
import type { PersonKey } from "#app/demo/school.ts";
import { withoutModel } from "#app/testing/environment.ts";
import { freePorts } from "#base/free-ports.ts";
import { openDemo } from "../../../web/test/demo.ts";
import { lookAt } from "../browser/look-at.ts";
import type { ProofOptions } from "../run.ts";
import { asPlatform } from "./lti/as-platform.ts";
import { asTool } from "./lti/as-tool.ts";
import { ltijsTool, openEdxPlatform, type Stage } from "./lti/counterparts.ts";

export const hasSample = false;

export async function prove({ print }: ProofOptions): Promise<void> {
  await using cleanUp = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), "lyceum-lti-"));
  cleanUp.defer(() => rm(folder, { recursive: true }));
  const demo = await openDemo({ ...withoutModel, LYCEUM_OUTBOUND_NETWORKS: "127.0.0.1" });
  cleanUp.defer(demo.close);

  // Lyceum is at 127.0.0.1 and the others at localhost, which browsers treat as different sites.
  const [toolPort = 0, platformPort = 0] = await freePorts(2);
  for (const [name, port, command] of [
    ["ltijs", toolPort, ltijsTool(toolPort)],
    ["open-edx", platformPort, openEdxPlatform(platformPort, demo.url)],
  ] as const) {
    const server = startChildServer({
      name,
      command,
      logFile: join(folder, `${name}.log`),
      isReady: () => isListening(port),
    });
    cleanUp.defer(async () => void (await server.stop()));
    await server.ready();
  }

  const problems: string[] = [];
  const stage: Stage = {
    demo,
    print,
    async open(who: PersonKey | null) {
      const profile = await demo.profileOf(who);
      profile.setDefaultTimeout(60_000);
      const page = await profile.newPage();
      const devTools = await profile.newCDPSession(page);
      await devTools.send("Network.enable");
      await devTools.send("Network.setCookieControls", { enableThirdPartyCookieRestriction: true });
      return page;
    },
    look: async (page, name) =>
      void problems.push(...(await lookAt(page, process.env.LYCEUM_SCREENSHOTS ?? folder, name))),
  };

  const probe = await stage.open(null);
  await probe.goto(`http://localhost:${platformPort}/cookie`);
  await probe.reload();
  assert.equal(await probe.locator("p").textContent(), "probe=1");
  await probe.goto(`http://127.0.0.1:${platformPort}/framed-cookie`);
  assert.equal(await probe.frameLocator("iframe").locator("p").textContent(), "no cookie");
  print("the browser sends a SameSite=None cookie to its own site, and not from a frame on another");

  await asPlatform(stage, `http://localhost:${toolPort}`);
  await asTool(stage, `http://localhost:${platformPort}`);
  assert.deepEqual(problems, []);
}
