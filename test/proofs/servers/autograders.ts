/**
 * Real code in real containers, on a runner in its own process: five languages, hostile programs, an autograder, and a rush
 * in which the runner is killed. Needs Podman or Docker. LYCEUM_RUNNER_IMAGES replaces the images. `--count` is the number
 * of students, up to 200.
 */

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import { isListening, startChildServer } from "#app/cluster/local/child-server.ts";
import { DemoCaller } from "#app/demo/demo-caller.ts";
import { people } from "#app/demo/school.ts";
import { copyDemoSchool, demoPassword } from "#app/testing/demo-school.ts";
import { freePorts } from "#base/free-ports.ts";
import type { JsonObject } from "#base/json.ts";
import { ProgrammingLanguage } from "#engines/sandbox/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { autograderZip, zipOf } from "#slices/autograders/fixtures.ts";
import type { AutogradersTables } from "#slices/autograders/tables.ts";
import { quantile } from "../../../bench/cluster/figures.ts";
import type { ProofOptions } from "../run.ts";
import { adders, cheater, hostilePrograms, protectedAutograder } from "./containers/programs-to-test.ts";
import { eventually, openSchoolWith } from "./school.ts";

export const hasSample = false;

const [admin, teacher, student] = [people.rowan.email, people.ines.email, people.mira.email];
const sum = { name: "1 + 2", input: "1 2", expected: "3" };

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
  assert.ok(status.engine, status.problem);
  print(
    `${status.engine}, ${status.hasGvisor ? "with" : "without"} gVisor. It can't enforce: ${status.unenforced.join(", ") || "nothing"}`,
  );
  await course.call(admin, "autograders.acceptUnenforcedLimits", { limits: status.unenforced });

  await tryPrograms(course, hostilePrograms(port, join(folder, "runner.log")), print);
  await tryAutograder(course, port, print);
  await rush(course, Math.min(count, 200), print, async () => {
    process.kill(runner.pid, "SIGKILL");
    await sleep(5_000);
    await startRunner();
  });
}

type Course = Awaited<ReturnType<typeof openCourse>>;

async function openCourse(school: DemoCaller) {
  for (const email of [admin, teacher, student]) await school.signIn(email);
  const call = <Name extends OperationName>(who: string, name: Name, input: InputOf<Name>) =>
    school.call<OutputOf<Name>>(who, name, input as JsonObject);
  const { courseId } = await call(teacher, "courses.createCourse", {
    code: "CS-1",
    title: "Programming",
    term: "Spring",
    timeZone: "UTC",
  });
  const enroll = (email: string) =>
    call(teacher, "courses.enrollPerson", { courseId, email, role: "student" });
  await enroll(student);
  await call(teacher, "courses.publishCourse", { courseId });
  const submit = async (who: string, assignmentId: string, name: string, content: string | Buffer) =>
    call(who, "assignments.submitAssignment", {
      assignmentId,
      uploadId: await school.upload(who, name, content),
    });
  const finished = (submissionId: string) =>
    eventually(async () => {
      const { run } = await call(teacher, "autograders.getTestResults", { submissionId });
      return run?.state === "done" ? run : undefined;
    }, 900_000);
  return {
    school,
    call,
    enroll,
    submit,
    async assign(language: keyof typeof adders, dueAt: number | null = null) {
      const { assignmentId } = await call(teacher, "assignments.createAssignment", {
        courseId,
        title: language,
        pointsMax: 2,
        published: true,
        dueAt,
      });
      await call(teacher, "autograders.setTests", {
        assignmentId,
        version: 0,
        program: { language, tests: [sum] },
        seconds: 3,
        mebibytes: 256,
      });
      return assignmentId;
    },
    /** From the upload to the results, to a quarter of a second. */
    async test(assignmentId: string, name: string, content: string | Buffer) {
      const began = performance.now();
      const run = await finished((await submit(student, assignmentId, name, content)).submissionId);
      return { ...run, seconds: ((performance.now() - began) / 1_000).toFixed(1) };
    },
  };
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
  const notebook = JSON.stringify({ cells: [{ cell_type: "code", source: ["%time\n", adders.python[1]] }] });
  assert.equal((await course.test(assignmentId, "add.ipynb", notebook)).score, 1);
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
  const link = await course.test(
    assignmentId,
    "link.zip",
    await zipOf({ "main.py": "/etc/passwd" }, 0o120777),
  );
  assert.equal(link.failure, "files");
  print(`an archive with a link: ${link.problem}`);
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
    return submit(email, assignmentId, "add.py", at % 2 === 0 ? adders.python[1] : "print(4)");
  });
  const killing = sleep((count * everyMs) / 2).then(killRunner);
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
  print(
    `${count} submissions on time, each with one right score after ${seconds} s. ${repeated} runs were repeated because the runner was killed`,
  );
  print(
    `a student's page during that: median ${quantile(readMs, 0.5).toFixed(0)} ms, p99 ${quantile(readMs, 0.99).toFixed(0)} ms`,
  );
}
