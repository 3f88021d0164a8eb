/** The demo school on several nodes, with enough access tokens for a crowd that listens to one course. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ChildNode } from "#app/cluster/local/child-node.ts";
import { startLocalCluster } from "#app/cluster/local/local-cluster.ts";
import { schoolClient } from "#app/cluster/school-client.ts";
import { people } from "#app/demo/school.ts";
import { copyDemoSchoolForCluster } from "#app/testing/demo-school.ts";
import { present } from "#base/assert.ts";
import { sessionConnectionsMax } from "#kernel/live/live.ts";

export interface LiveSchool {
  readonly nodes: readonly { readonly id: string; readonly child: ChildNode }[];
  readonly courseId: string;
  readonly topic: string;
  readonly password: string;
  readonly tokens: readonly string[];
  /** Posts an announcement through the first node that answers. Returns its id. */
  announce(): Promise<string>;
  leaderId(): Promise<string>;
}

/** Runs `work` with a school in which each of `count` nodes accepts `socketsPerNode`. */
export async function withLiveSchool<T>(
  { count, socketsPerNode }: { readonly count: number; readonly socketsPerNode: number },
  work: (school: LiveSchool) => Promise<T>,
): Promise<T> {
  const parent = await mkdtemp(join(tmpdir(), "lyceum-live-"));
  const children: ChildNode[] = [];
  try {
    await copyDemoSchoolForCluster(parent);
    const { nodes, password } = await startLocalCluster({
      parent,
      count,
      // The model would index the demo's materials while we measure.
      shared: { "embedding-model": "off" },
      demoPassword: null,
      signal: new AbortController().signal,
      say: () => {},
      onStarted: (child) => children.push(child),
    });
    const urls = nodes.map(({ child }) => child.url) as [string, ...string[]];
    const signIn = async ({ email }: { readonly email: string }) => {
      const { token } = (await schoolClient(urls, null)("identity.signIn", { email, password })) as {
        token: string;
      };
      return schoolClient(urls, token);
    };
    const instructor = await signIn(people.ines);
    const course = { code: "LIVE-1", term: "Autumn", title: "A large lecture", summary: "" };
    const { courseId } = (await instructor("courses.createCourse", course)) as { courseId: string };
    const students = Object.values(people).filter(({ roles }) => roles[0] === "student");
    const tokens: string[] = [];
    for (const student of students) {
      await instructor("courses.enrollPerson", { courseId, email: student.email, role: "student" });
      const ask = await signIn(student);
      for (let made = 0; made < socketsPerNode / sessionConnectionsMax / students.length; made++)
        tokens.push(
          ((await ask("identity.createAccessToken", { name: "Crowd" })) as { secret: string }).secret,
        );
    }
    return await work({
      nodes,
      courseId,
      tokens,
      password,
      topic: `courses.announcements/${courseId}`,
      async announce() {
        const posted = await instructor("courses.postAnnouncement", { courseId, title: "News" });
        return (posted as { announcementId: string }).announcementId;
      },
      async leaderId() {
        const { leader } = (await instructor("cluster.getLeader", {})) as { leader: { id: string } | null };
        return present(leader, "a leader").id;
      },
    });
  } finally {
    await Promise.all(children.map((child) => child.stop()));
    await rm(parent, { recursive: true, force: true });
  }
}
