/**
 * Whether an action costs more in a larger fleet: the same work on 1, 2, 4 and 8 nodes with all roles, on one PostgreSQL
 * that is also their bus (Linux). Each person stays with one node, as behind our load balancer. Only for this checkout.
 */
import { dirname } from "node:path";
import { type ChildNode, startChildNode } from "#app/cluster/local/child-node.ts";
import { nodeFolder } from "#app/cluster/local/node-folder.ts";
import { present } from "#base/assert.ts";
import { serverForTests } from "#engines/store/testing/postgres-server.ts";
import { costsOf, postmasterPid, warmUp } from "./costs.ts";
import { shareFiles, untilIndexed, withSides } from "./crowd/nodes.ts";
import type { BenchOptions } from "./run.ts";

export async function bench({ sample, print }: BenchOptions): Promise<void> {
  const [counts, visitors, warmUpUsers] = sample ? [[1, 2], 8, 4] : [[1, 2, 4, 8], 160, 40];
  const users = counts.length * visitors + Math.max(...counts) * warmUpUsers;
  await using cleanUp = new AsyncDisposableStack();
  const server = await serverForTests();
  cleanUp.defer(() => server.stop());
  await withSides(
    { against: null, keep: null, users, processes: 1, serverUrl: server.url },
    async ([only]) => {
      await using started = new AsyncDisposableStack();
      const side = present(only, "this checkout");
      const waiting = [...side.users];
      const databasePids = [await postmasterPid(server.url)];

      async function addNode(number: number) {
        const folder = await nodeFolder(dirname(side.node.folder.path), number, {});
        await shareFiles(side.node.folder, folder);
        const node = startChildNode(folder, side.environment);
        started.defer(async () => void (await node.stop()));
        await node.ready();
        await untilIndexed(node, side.admin);
        return node;
      }

      const nodes: ChildNode[] = [];
      let alone: number | undefined;
      for (const count of counts) {
        while (nodes.length < count) {
          const node: ChildNode = nodes.length === 0 ? side.node : await addNode(nodes.length + 1);
          await warmUp(node, waiting.splice(0, warmUpUsers));
          nodes.push(node);
        }
        const [onNodes = 0, inDatabase = 0] =
          (await costsOf(nodes, waiting.splice(0, visitors), databasePids)).at(-1) ?? [];
        alone ??= onNodes + inDatabase;
        print(
          `nodes: ${count}, an average action: ${onNodes.toFixed(1)} ms on them + ${inDatabase.toFixed(1)} ms in the database, ` +
            `${((onNodes + inDatabase) / alone).toFixed(2)} times that of one node`,
        );
      }
    },
  );
}
