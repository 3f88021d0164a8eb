/** A school with one course on three real nodes. Its people are signed in from the start, which saves hashing passwords. */
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { InputOf, Operations, OutputOf } from "#app/client-types.ts";
import { type ChildNode, startChildNode } from "#app/cluster/local/child-node.ts";
import { startLocalCluster } from "#app/cluster/local/local-cluster.ts";
import type { SharedSettings } from "#app/cluster/local/node-folder.ts";
import { schoolClient } from "#app/cluster/school-client.ts";
import { openNode } from "#app/compose.ts";
import { people } from "#app/demo/school.ts";
import { readConfig } from "#app/settings/config.ts";
import { withoutModel } from "#app/testing/environment.ts";
import { assert } from "#base/assert.ts";
import { systemClock } from "#base/clock.ts";
import { systemRandom } from "#base/random.ts";
import { type BuiltPerson, buildPerson, buildSchool, fixturePassword } from "#slices/identity/fixtures.ts";

export type Ask = <Name extends keyof Operations>(
  name: Name,
  input: InputOf<Name>,
) => Promise<OutputOf<Name>>;

export interface QuizSchool {
  readonly urls: readonly [string, ...string[]];
  readonly courseId: string;
  readonly instructor: BuiltPerson;
  readonly students: readonly BuiltPerson[];
  /** Calls as this person, on any node that answers. */
  as(person: BuiltPerson): Ask;
  /** Uploads a file of the demo course as the instructor. Returns the upload's id. */
  upload(path: string): Promise<string>;
  leader(): Promise<ChildNode>;
  /** Ends a node without warning. */
  kill(node: ChildNode): Promise<void>;
  restart(node: ChildNode): Promise<void>;
}

export async function withQuizSchool(
  { studentCount, shared = {} }: { readonly studentCount: number; readonly shared?: SharedSettings },
  work: (school: QuizSchool) => Promise<void>,
): Promise<void> {
  const parent = await mkdtemp(join(tmpdir(), "lyceum-quiz-"));
  const children: ChildNode[] = [];
  try {
    const { instructor, students } = await buildPeople(join(parent, "node-1"), studentCount);
    const { nodes } = await startLocalCluster({
      parent,
      count: 3,
      shared,
      demoPassword: null,
      signal: new AbortController().signal,
      say: () => {},
      onStarted: (child) => children.push(child),
    });
    const urls = nodes.map(({ child }) => child.url) as [string, ...string[]];
    const as = ({ token }: BuiltPerson) => schoolClient(urls, token) as Ask;
    const teach = as(instructor);
    const { courseId } = await teach("courses.createCourse", {
      code: "SKY-1",
      term: "Autumn",
      title: "Measuring the Sky",
      summary: "",
    });
    for (const { email } of students)
      await teach("courses.enrollPerson", { courseId, email, role: "student" });
    await work({
      urls,
      courseId,
      instructor,
      students,
      as,
      upload: (path) => upload(urls[0], instructor, path),
      leader: () =>
        until("there is a leader", async () => {
          const { leader } = await teach("cluster.getLeader", {});
          const url = nodes.find(({ id }) => id === leader?.id)?.child.url;
          return children.find((child) => child.url === url && !child.hasEnded);
        }),
      async kill(node) {
        process.kill(node.pid, "SIGKILL");
        await node.ended;
      },
      async restart({ folder }) {
        const child = startChildNode(folder);
        children.push(child);
        await child.ready();
      },
    });
  } finally {
    await Promise.all(children.map((child) => child.stop()));
    await rm(parent, { recursive: true, force: true });
  }
}

async function buildPeople(data: string, count: number) {
  const { config } = readConfig({
    flags: { data, "http-port": "0", "grpc-port": "0" },
    environment: withoutModel,
    file: null,
  });
  const node = await openNode({ config, log: () => {}, webRoot: null });
  try {
    const ground = { kernel: node.kernel, clock: systemClock, tokens: node.kernel.services.tokens };
    const { instructor, student } = await buildSchool(ground);
    // A local cluster signs in as the demo school's admin.
    await buildPerson(ground, people.rowan, systemRandom);
    await writeFile(join(data, "demo-password"), fixturePassword);
    const others = Array.from({ length: count - 1 }, (_, at) =>
      buildPerson(
        ground,
        { name: `Student ${at + 2}`, email: `student${at + 2}@lindenhof.example`, roles: ["student"] },
        systemRandom,
      ),
    );
    return { instructor, students: [student, ...(await Promise.all(others))] };
  } finally {
    await node.close();
  }
}

async function upload(url: string, { token }: BuiltPerson, path: string): Promise<string> {
  const fileName = basename(path);
  const body = await readFile(join(import.meta.dirname, "../../../src/app/demo/content", path));
  const response = await fetch(`${url}/api/v1/uploads`, {
    method: "POST",
    body,
    headers: {
      authorization: `Bearer ${token}`,
      "content-type": "application/offset+octet-stream",
      "tus-resumable": "1.0.0",
      "upload-length": String(body.length),
      "upload-metadata": `filename ${btoa(fileName)}`,
    },
  });
  assert(response.ok, await response.text());
  return response.headers.get("location")?.split("/").at(-1) ?? "";
}

/** Asks until there is an answer, for up to two minutes. */
export async function until<Value>(
  what: string,
  ask: () => Promise<Value | false | undefined>,
): Promise<Value> {
  const giveUpAt = performance.now() + 120_000;
  for (;;) {
    const value = await ask();
    if (value !== false && value !== undefined) return value;
    assert(performance.now() < giveUpAt, `waited too long until ${what}`);
    await sleep(200);
  }
}
