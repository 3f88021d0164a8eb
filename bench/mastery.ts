/** How soon an answer reaches a student's mastery, and how long a class with a million answers takes to recompute. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { setTimeout as sleep } from "node:timers/promises";
import { openNode } from "#app/compose.ts";
import { DemoCaller } from "#app/demo/demo-caller.ts";
import { readConfig } from "#app/settings/config.ts";
import { withoutModel } from "#app/testing/environment.ts";
import { tablesOf } from "#engines/store/port.ts";
import { setUpToken } from "#slices/identity/api.ts";
import { classMastery } from "#slices/skills/api.ts";
import type { SkillsTables } from "#slices/skills/tables.ts";
import { requestUpdate } from "#slices/skills/updates/requests.ts";
import { median, milliseconds } from "./cluster/figures.ts";
import { admin, answerQuiz, answersPerStudent, buildLargeClass, student } from "./mastery/large-class.ts";
import type { BenchOptions } from "./run.ts";

const password = "seven quiet otters";

export async function bench({ sample, rounds, print }: BenchOptions): Promise<void> {
  const students = sample ? 5 : 1_000;
  const folder = await mkdtemp(join(tmpdir(), "lyceum-bench-mastery-"));
  const flags = { data: join(folder, "data"), "http-port": "0", "grpc-port": "0" };
  const { config } = readConfig({ flags, environment: withoutModel, file: null });
  const node = await openNode({ config, log: () => {}, webRoot: null });
  try {
    const caller = new DemoCaller(node.kernel, password);
    const school = { schoolName: "Bench", name: "Admin", email: admin, password };
    await caller.call(null, "identity.setUpSchool", {
      ...school,
      setUpToken: await setUpToken(node.kernel.services.tokens, Date.now()),
    });
    await caller.signIn(admin);
    const { courseId, quizIds } = await buildLargeClass(caller, students);
    print(
      `${students} students, ${students * answersPerStudent} answers: ${await timeRecomputing(caller, courseId)}`,
    );
    node.start();
    print(await timeAnswers(caller, { courseId, quizId: quizIds[0] ?? "", rounds }));
  } finally {
    await node.close();
    await rm(folder, { recursive: true, force: true });
  }
}

async function timeRecomputing({ kernel }: DemoCaller, courseId: string): Promise<string> {
  await kernel.store.write(async ({ database }) => {
    const db = tablesOf<SkillsTables>(database);
    for (const table of ["skill_updates", "student_mastery"] as const) await db.deleteFrom(table).execute();
    await requestUpdate(db, { courseId, kind: "class", dueAt: 0 });
  });
  const delays = monitorEventLoopDelay();
  delays.enable();
  const [start, cpuBefore] = [performance.now(), process.cpuUsage()];
  // The first time starts the job, and the second waits for it.
  await kernel.settle();
  await kernel.settle();
  const [wallMs, cpu] = [performance.now() - start, process.cpuUsage(cpuBefore)];
  delays.disable();
  const { value } = await kernel.store.read((database) => classMastery(database, courseId));
  const answers = [...value.students.values()]
    .flatMap((skills) => [...skills.values()])
    .reduce((sum, skill) => sum + skill.answers, 0);
  const seconds = (ms: number) => `${(ms / 1_000).toFixed(1)} s`;
  return [
    `recomputed ${answers} in ${seconds(wallMs)} (${seconds((cpu.user + cpu.system) / 1_000)} CPU)`,
    `event loop delay ${milliseconds(delays.percentile(99) / 1e6)} at p99, ${milliseconds(delays.max / 1e6)} at most`,
  ].join(", ");
}

async function timeAnswers(
  caller: DemoCaller,
  {
    courseId,
    quizId,
    rounds,
  }: { readonly courseId: string; readonly quizId: string; readonly rounds: number },
): Promise<string> {
  const stored = async () => {
    const { value } = await caller.kernel.store.read((database) =>
      tablesOf<SkillsTables>(database)
        .selectFrom("student_mastery")
        .select("skills")
        .where("person_id", "=", caller.idOf(student))
        .executeTakeFirst(),
    );
    return value?.skills;
  };
  const own: number[] = [];
  const ofClass: number[] = [];
  for (let round = 0; round < rounds; round++) {
    const attempt = await answerQuiz(caller, quizId, 1);
    const before = await stored();
    const start = performance.now();
    await caller.call(student, "quizzes.submitAttempt", attempt);
    await caller.call(student, "skills.getMastery", { courseId });
    own.push(performance.now() - start);
    while ((await stored()) === before) {
      if (performance.now() - start > 60_000) throw new Error("the stored mastery never changed");
      await sleep(10);
    }
    ofClass.push(performance.now() - start);
  }
  const figures = (times: number[]) =>
    `${milliseconds(median(times))} (at most ${milliseconds(Math.max(...times))})`;
  return `from an answer to the student's map ${figures(own)}, to the class's stored mastery ${figures(ofClass)}`;
}
