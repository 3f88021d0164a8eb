/**
 * Real code in real containers, on a runner in its own process: five languages, right and hostile programs, an autograder, and a rush
 * in which the runner is killed. Needs Podman or Docker. LYCEUM_RUNNER_IMAGES replaces the images. `--count` is the number
 * of students, up to 200.
 */

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { isListening, startChildServer } from "#app/cluster/local/child-server.ts";
import { DemoCaller } from "#app/demo/demo-caller.ts";
import { copyDemoSchool, demoPassword } from "#app/testing/demo-school.ts";
import { freePorts } from "#base/free-ports.ts";
import { ProgrammingLanguage } from "#engines/sandbox/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { autograderZip, hostileArchives, zipOf } from "#slices/autograders/fixtures.ts";
import type { AutogradersTables } from "#slices/autograders/tables.ts";
import { quantile } from "../../../bench/cluster/figures.ts";
import { CannotRun } from "../needs.ts";
import type { ProofOptions } from "../run.ts";
import { admin, type Course, openCourse, teacher } from "./containers/programming-course.ts";
import { adders, cheater, hostilePrograms, protectedAutograder } from "./containers/programs-to-test.ts";
import { rightPrograms } from "./containers/right-programs.ts";
import { eventually, openSchoolWith } from "./school.ts";

export const hasSample = false;

export async function prove({ count, print }: ProofOptions): Promise<void> {
  await using cleanUp = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), "lyceum-autograders-"));
  cleanUp.defer(() => rm(folder, { recursive: true }));
  const [port = 0] = await freePorts(1);
  const token = randomBytes(32).toString("hex");
  async function startRunner() {
    const main = join(import.meta.dirname, "../../../src/app/main.ts");
    const server = startChildServer({
      name: "The runner",
      command: [
        process.execPath,
        main,
        "serve",
        "--roles",
        "runner",
        "--data",
        join(folder, "runner"),
        "--http-port",
        String(port),
      ],
      logFile: join(folder, "runner.log"),
      spawnOptions: { env: { ...process.env, LYCEUM_RUNNER_TOKEN: token } },
      isReady: () => isListening(port),
    });
    cleanUp.defer(async () => void (await server.stop()));
    await server.ready();
    return server;
  }
  const runner = await startRunner();
  const data = join(folder, "school");
  await copyDemoSchool(data);
  const { kernel } = cleanUp.use(
    await openSchoolWith(data, { "runner-url": `http://127.0.0.1:${port}`, "runner-token": token }),
  );
  const course = await openCourse(new DemoCaller(kernel, demoPassword));

  await course.call(admin, "autograders.checkTestRunner", {});
  const status = await eventually(
    async () => (await course.call(admin, "autograders.getTestRunner", {})).status ?? undefined,
    900_000,
  );
  if (["podman", "docker"].every((tool) => status.problem.includes(`${tool} isn't installed`)))
    throw new CannotRun("Install Podman or Docker.");
  assert.ok(status.engine, status.problem);
  print(
    `${status.engine}, ${status.hasGvisor ? "with" : "without"} gVisor. It can't enforce: ${status.unenforced.join(", ") || "nothing"}`,
  );
  await course.call(admin, "autograders.acceptUnenforcedLimits", { limits: status.unenforced });

  await tryRightPrograms(course, print);
  await tryPrograms(course, hostilePrograms(port, join(folder, "runner.log")), print);
  await tryAutograder(course, port, print);
  await rush(course, Math.min(count, 200), print, async () => {
    process.kill(runner.pid, "SIGKILL");
    await sleep(5_000);
    await startRunner();
  });
}

async function tryRightPrograms({ school, call, assign, test }: Course, print: ProofOptions["print"]) {
  const failed: string[] = [];
  for (const [name, { files, tests = { "1 2": "3" }, dataFiles = {}, ...settings }] of Object.entries(
    rightPrograms,
  )) {
    const assignmentId = await assign(settings.language);
    const program = {
      ...settings,
      tests: Object.entries(tests).map(([input, expected]) => ({ name: input, input, expected })),
    };
    await call(teacher, "autograders.setTests", { assignmentId, version: 1, program });
    for (const [fileName, content] of Object.entries(dataFiles))
      await call(teacher, "autograders.addTestDataFile", {
        assignmentId,
        uploadId: await school.upload(teacher, fileName, content),
      });
    const run = await test(assignmentId, "work.zip", await zipOf(files));
    if (run.score === program.tests.length) print(`${name}: passed in ${run.seconds} s`);
    else failed.push(`${name}: ${JSON.stringify(run)}`);
  }
  assert.equal(failed.join("\n"), "");
}

async function tryPrograms(
  course: Course,
  hostile: ReturnType<typeof hostilePrograms>,
  print: ProofOptions["print"],
) {
  for (const language of ProgrammingLanguage.options) {
    const [name, source] = adders[language];
    const run = await course.test(await course.assign(language), name, source);
    assert.equal(run.score, 1, JSON.stringify(run));
    print(`${language}: passed in ${run.seconds} s`);
  }
  const assignmentId = await course.assign("python");
  for (const [name, [source, ...failures]] of Object.entries(hostile)) {
    const {
      tests: [result],
      score,
      seconds,
    } = await course.test(assignmentId, "main.py", source);
    assert.ok(
      score === 0 && failures.some((failure) => failure === result?.failure),
      `${name}: ${JSON.stringify(result)}`,
    );
    print(`${name}: ${result?.failure} after ${seconds} s. ${result?.output.text.trim().split("\n").at(-1)}`);
  }
  for (const [name, archive] of Object.entries(await hostileArchives())) {
    const { failure, problem } = await course.test(assignmentId, "main.zip", archive);
    assert.equal(failure, "files");
    print(`an archive with ${name}: ${problem}`);
  }
  const seconds: number[] = [];
  while (seconds.length < 5)
    seconds.push(Number((await course.test(assignmentId, ...adders.python)).seconds));
  print(`the overhead of a run, from the upload to the results: median ${quantile(seconds, 0.5)} s of 5`);
}

async function tryAutograder(
  { school, call, assign, test }: Course,
  port: number,
  print: ProofOptions["print"],
) {
  const assignmentId = await assign("python");
  const upload = async (zip: Buffer) =>
    call(teacher, "autograders.uploadAutograder", {
      assignmentId,
      uploadId: await school.upload(teacher, "autograder.zip", zip),
    });
  await upload(
    await zipOf({
      "setup.sh": `curl -sS --noproxy '' http://127.0.0.1:${port}/; exit 1`,
      run_autograder: "",
    }),
  );
  const refused = await test(assignmentId, "add.py", cheater);
  assert.deepEqual([refused.failure, refused.score], ["build", null]);
  assert.match(refused.log, /Only public addresses/);
  print("a setup.sh that calls the host is refused, and a failed build gives no score");
  await upload(await autograderZip(protectedAutograder));
  await test(assignmentId, "add.py", cheater);
  const run = await test(assignmentId, "add.py", cheater);
  assert.equal(run.score, 2, JSON.stringify(run));
  print(`an autograder that is protected as in the guide: safe, in ${run.seconds} s`);
}

async function rush(
  { school, call, enroll, assign, submit }: Course,
  count: number,
  print: ProofOptions["print"],
  killRunner: () => Promise<void>,
) {
  const emails = Array.from({ length: count }, (_, at) => `student${at}@school.example`);
  for (const email of emails) {
    await school.addPerson(admin, { name: email.split("@")[0] ?? "", email });
    await enroll(email);
  }
  const everyMs = 290;
  const began = Date.now();
  const assignmentId = await assign("python", began + count * everyMs + 2_000);
  const submitting = emails.map(async (email, at) => {
    await sleep(at * everyMs);
    // So that the runner is busy when it's killed, even on a fast machine.
    const delay = at === Math.floor(count / 2) ? "import time; time.sleep(1.5)\n" : "";
    return submit(email, assignmentId, "add.py", delay + (at % 2 === 0 ? adders.python[1] : "print(4)"));
  });
  const killing = sleep((count * everyMs) / 2 + 1_000).then(killRunner);
  const readMs: number[] = [];
  const scores = await eventually(async () => {
    const at = performance.now();
    await call(emails[readMs.length % count] ?? "", "assignments.getMySubmission", { assignmentId });
    readMs.push(performance.now() - at);
    const { scores: all } = await call(teacher, "autograders.listTestScores", { assignmentId });
    return all.length === count && all.every(({ isDone }) => isDone) ? all : undefined;
  }, 1_800_000);
  const seconds = Math.round((Date.now() - began) / 1_000);
  await killing;
  const receipts = await Promise.all(submitting);
  for (const [at, { submissionId, late }] of receipts.entries())
    assert.deepEqual(
      [scores.find((each) => each.submissionId === submissionId)?.score, late],
      [1 - (at % 2), false],
    );
  const { value: runs } = await school.kernel.store.read((database) =>
    tablesOf<AutogradersTables>(database)
      .selectFrom("test_runs")
      .select("interruptions")
      .where("assignment_id", "=", assignmentId)
      .where("attempt", ">", 0)
      .execute(),
  );
  assert.equal(runs.length, count);
  const repeated = runs.filter(({ interruptions }) => interruptions > 0).length;
  assert.ok(repeated > 0, "The runner was killed while nothing ran.");
  print(
    `${count} submissions on time, each with one right score after ${seconds} s. ${repeated} runs were repeated because the runner was killed`,
  );
  print(
    `a student's page during that: median ${quantile(readMs, 0.5).toFixed(0)} ms, p99 ${quantile(readMs, 0.99).toFixed(0)} ms`,
  );
}
