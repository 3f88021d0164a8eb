/** A whole node in this process, on PostgreSQL, with a log that the proof can read. */
import { type Node, openNode } from "#app/compose.ts";
import { readConfig } from "#app/settings/config.ts";
import { withoutModel } from "#app/testing/environment.ts";
import { present } from "#base/assert.ts";

export interface SchoolNode extends AsyncDisposable {
  readonly node: Node;
  readonly url: string;
  /** Warnings and errors. */
  readonly log: readonly { readonly level: string; readonly message: string; readonly err: unknown }[];
}

export async function openSchoolNode(
  flags: Record<string, string>,
  webRoot: string | null,
): Promise<SchoolNode> {
  const { config } = readConfig({
    flags: { "http-port": "0", "grpc-port": "0", processes: "1", ...flags },
    environment: withoutModel,
    file: null,
  });
  const log: SchoolNode["log"][number][] = [];
  const node = await openNode({
    config,
    webRoot,
    log(level, message, facts) {
      if (level === "warn" || level === "error") log.push({ level, message, err: facts?.err });
    },
  });
  const { http } = present(await node.listen(), "a node with the role web listens");
  node.start();
  return { node, url: http.url, log, [Symbol.asyncDispose]: () => node.close() };
}
