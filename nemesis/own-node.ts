/** For programs that `RealNode` starts in place of `lyceum serve`. */
import fs from "node:fs";
import { join } from "node:path";
import { type NodeDependencies, openNode } from "#app/compose.ts";
import { goLive } from "#app/lifecycle/run-node.ts";
import { createLog } from "#app/log.ts";
import { folderFileName, readConfig } from "#app/settings/config.ts";
import { withoutModel } from "#app/testing/environment.ts";
import { present } from "#base/assert.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { setUpToken } from "#slices/identity/api.ts";

/** Runs a node until it's stopped. `RealNode.ask` gets what `answer` returns, or `{ error }`. */
export async function serveForParent<Question>(
  dependencies: Pick<NodeDependencies, "limits" | "slices">,
  answer: (kernel: Kernel, question: Question) => Promise<object>,
): Promise<void> {
  const data = present(process.argv[2], "the data folder");
  const path = join(data, folderFileName);
  const { config } = readConfig({
    flags: { data },
    environment: withoutModel,
    file: null,
    folderFile: { path, text: fs.readFileSync(path, "utf8") },
  });
  const log = createLog("info");
  const node = await openNode({ ...dependencies, config, log, webRoot: null });
  process.on("message", (question) => {
    void answer(node.kernel, question as Question).then(
      (answered) => process.send?.(answered),
      (error: unknown) => process.send?.({ error: error instanceof Error ? error.stack : String(error) }),
    );
  });
  const { stopped } = await goLive(node, log);
  process.stderr.write(`set-up#${await setUpToken(node.kernel.services.tokens, Date.now())}\n`);
  process.exitCode = await stopped;
  process.disconnect?.();
}
