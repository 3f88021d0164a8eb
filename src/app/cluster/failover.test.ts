/** The main promise of a cluster, once, with real processes, disks and sockets. `npm run nemesis` tries much harder. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { present } from "#base/assert.ts";
import type { OutputOf } from "../client-types.ts";
import { startDemoCluster } from "../testing/demo-cluster.ts";
import { copyEmptySchool } from "../testing/demo-school.ts";
import { schoolClient } from "./school-client.ts";

const term = "Winter 2030";

test("when the leader is killed, the other two nodes carry on, and no command is lost or done twice", async (t) => {
  const { nodes, adminToken } = await startDemoCluster(t, copyEmptySchool);
  const ask = schoolClient(nodes.map(({ child }) => child.url) as [string, ...string[]], adminToken);
  const view = (await ask("cluster.getCluster", {})) as OutputOf<"cluster.getCluster">;
  const leaderId = view.nodes.find(({ isLeader }) => isLeader)?.id;
  const leader = present(
    nodes.find(({ id }) => id === leaderId),
    "a leader",
  );

  const acknowledged: string[] = [];
  await Promise.all(
    ["ART", "BIO", "LAW"].map(async (subject) => {
      for (let number = 101; number <= 106; number++) {
        const code = `${subject}-${number}`;
        // If it ran twice, its code would be taken.
        await ask("courses.createCourse", { code, term, title: code });
        if (acknowledged.push(code) === 7) process.kill(leader.child.pid, "SIGKILL");
      }
    }),
  );

  assert.equal(await leader.child.ended, "by SIGKILL");
  for (const { child } of nodes.filter((node) => node !== leader)) {
    const response = await fetch(`${child.url}/api/v1/courses/list-courses?view=all&term=${term}`, {
      headers: { authorization: `Bearer ${adminToken}`, "lyceum-consistency": "strong" },
    });
    const { items } = (await response.json()) as OutputOf<"courses.listCourses">;
    assert.deepEqual(items.map(({ code }) => code).sort(), acknowledged.toSorted());
  }
});
