/** A node on free ports, with a school that only has an admin. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setUpToken } from "#slices/identity/api.ts";
import { type Addresses, type Node, openNode } from "../compose.ts";
import { readConfig } from "../settings/config.ts";
import { withoutModel } from "./environment.ts";

export const adminEmail = "rowan@school.test";
/** The password of every account. */
export const password = "correct horse battery";

export interface TestNode {
  readonly node: Node;
  readonly addresses: Addresses;
  readonly folder: string;
  /** The token for setting up the school. */
  setUpToken(): Promise<string>;
  close(): Promise<void>;
}

export async function openTestNode(environment: Record<string, string> = withoutModel): Promise<TestNode> {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-node-"));
  const flags = { data: join(folder, "data"), "http-port": "0", "grpc-port": "0" };
  const { config } = readConfig({ flags, environment, file: null });
  const node = await openNode({ config, log: () => {}, webRoot: null });
  const addresses = await node.listen();
  if (addresses === null) throw new Error("a node with the role web listens");
  node.start();
  return {
    node,
    addresses,
    folder,
    setUpToken: () => setUpToken(node.kernel.services.tokens, Date.now()),
    async close() {
      await node.close();
      await rm(folder, { recursive: true, force: true });
    },
  };
}
