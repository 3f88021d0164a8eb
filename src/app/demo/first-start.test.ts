/** `npm start` as a real process, which is stopped, killed and used while it creates the demo. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, type TestContext, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import type { OutputOf } from "../client-types.ts";
import { schoolClient } from "../cluster/school-client.ts";
import { bareEnvironment } from "../testing/environment.ts";
import { untilDemoReady } from "../testing/until-demo-ready.ts";
import { people } from "./school.ts";

const password = "seven quiet otters";
const limit = { timeout: 400_000 };
let folder: string;

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "lyceum-first-start-"));
});
afterEach(() => rm(folder, { recursive: true, force: true, maxRetries: 5 }));

/** Resolves once the port is open and the admin has signed in. */
async function launch(t: TestContext, command: "start" | "serve", size: "small" | "full") {
  const flags = [
    "--data",
    join(folder, "data"),
    "--web-root",
    import.meta.dirname,
    "--http-port=0",
    "--grpc-port=0",
  ];
  const child = spawn(process.execPath, [join(import.meta.dirname, "../main.ts"), command, ...flags], {
    env: { ...bareEnvironment, LYCEUM_DEMO_PASSWORD: password, LYCEUM_DEMO_SIZE: size },
  });
  const ended = once(child, "close");
  t.after(() => child.kill("SIGKILL"));
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (text) => {
      output += text;
    });
  async function until<T>(find: () => Promise<T | undefined>): Promise<T> {
    for (; ; await sleep(100, undefined, { signal: t.signal })) {
      assert.equal(child.exitCode, null, output);
      const found = await find();
      if (found !== undefined) return found;
    }
  }
  const url = await until(async () => /"publicUrl":"([^"]+)"/.exec(output)?.[1]);
  const session = await schoolClient([url], null)("identity.signIn", { email: people.rowan.email, password });
  const ask = schoolClient([url], (session as { token: string }).token);
  const courses = async () =>
    ((await ask("courses.listCourses", { view: "all" })) as OutputOf<"courses.listCourses">).items;
  return {
    url,
    ask,
    courses,
    untilCourse: (wanted: string) => until(async () => (await courses()).find(({ code }) => code === wanted)),
    async stop(signal: NodeJS.Signals, { hasErrors = false } = {}) {
      child.kill(signal);
      const [status] = await ended;
      assert.equal(output.includes('"level":"error"'), hasErrors, output);
      return status as number | null;
    },
  };
}

test("the school opens before it's complete, and stopping it halfway loses nothing", limit, async (t) => {
  const first = await launch(t, "start", "full");
  assert.match(first.url, /^http:\/\/localhost:/, "passkeys need a name");
  assert.equal((await fetch(`${first.url}/readyz`)).status, 200);
  assert.equal((await fetch(`${first.url}/demo/ready`)).status, 503);
  const { courseId, version } = await first.untilCourse("SKY-101");
  await first.ask("courses.updateCourse", { courseId, version, summary: "My own words." });
  await first.stop("SIGKILL");

  const second = await launch(t, "start", "full");
  await second.untilCourse("PY-101");
  assert.equal(await second.stop("SIGINT"), 0);

  const third = await launch(t, "serve", "full");
  await untilDemoReady(third.url);
  const courses = await third.courses();
  assert.equal(courses.find((each) => each.courseId === courseId)?.summary, "My own words.");
  assert.deepEqual(
    courses.map(({ title }) => title).filter((title) => /^(Measuring|Reading|Programming)/.test(title)),
    [
      "Programming with Python",
      "Reading Data Honestly",
      "Measuring the Sky",
      "Measuring the Sky (unfinished)",
    ],
  );
  assert.equal(await third.stop("SIGTERM"), 0);
});

test(
  "if someone deletes a course while it's being added, the others still come, and scripts are told",
  limit,
  async (t) => {
    const school = await launch(t, "start", "small");
    const { courseId } = await school.untilCourse("SKY-101");
    await school.ask("courses.trashCourse", { courseId });
    await assert.rejects(untilDemoReady(school.url), /409 .*"missing":\["Measuring the Sky"\]/);
    assert((await school.courses()).some(({ title }) => title === "Reading Data Honestly"));
    assert.equal(await school.stop("SIGINT"), 0);
  },
);

test("courses that failed because the disk did are added at the next start", limit, async (t) => {
  const [blobs, aside] = [join(folder, "data/blobs"), join(folder, "aside")];
  const first = await launch(t, "start", "small");
  await rename(blobs, aside);
  await writeFile(blobs, "");
  await assert.rejects(untilDemoReady(first.url), /409/);
  await first.stop("SIGKILL", { hasErrors: true });
  await rm(blobs);
  await rename(aside, blobs);

  const second = await launch(t, "start", "small");
  await untilDemoReady(second.url);
  assert.equal(await second.stop("SIGINT"), 0);
});
