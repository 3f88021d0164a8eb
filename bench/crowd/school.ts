/** A generated school in which every student is signed in and has an open quiz, on a real `lyceum serve`. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type ChildNode, startChildNode } from "#app/cluster/local/child-node.ts";
import { nodeFolder } from "#app/cluster/local/node-folder.ts";
import { schoolClient } from "#app/cluster/school-client.ts";
import { openNode } from "#app/compose.ts";
import type { Config } from "#app/settings/config.ts";
import { present } from "#base/assert.ts";
import { batchesOf } from "#base/batches.ts";
import { systemClock as clock } from "#base/clock.ts";
import type { JsonObject } from "#base/json.ts";
import { systemRandom as random } from "#base/random.ts";
import { tablesOf } from "#engines/store/port.ts";
import { stepsOf } from "#kernel/declare/step.ts";
import type { Kernel } from "#kernel/kernel.ts";
import type { AssignmentsTables } from "#slices/assignments/tables.ts";
import type { CoursesTables } from "#slices/courses/tables.ts";
import { openSession, sealSession } from "#slices/identity/sessions/sessions.ts";
import type { IdentityTables } from "#slices/identity/tables.ts";
import type { MaterialsTables } from "#slices/materials/tables.ts";
import { cpuMsOfTree } from "../cluster/figures.ts";
import { untilAllProcessesRun } from "../game/school.ts";
import { type MadeSchool, seedSchool } from "../school/seed.ts";
import { type Course, questionCount, type User } from "./actions.ts";

export interface CrowdSchool {
  readonly node: ChildNode;
  readonly made: MadeSchool;
  /** As many as were asked for. */
  readonly users: readonly User[];
}

export interface CrowdSchoolOptions {
  readonly users: number;
  readonly processes: number;
  /** An empty PostgreSQL database, or null for SQLite. */
  readonly databaseUrl: string | null;
  readonly print: (line: string) => void;
}

const coursesPerStudent = 3;
/** Large courses, because a new node takes seconds to index each course and to make its practice questions. */
const studentsPerCourseMax = 1_000;
/** A node is idle if it uses less CPU than this in that time. */
const [idleCpuMsMax, idleMs] = [200, 3_000];
const sessionsPerStep = 200;
const origin = { door: "internal", address: null, agent: "crowd" } as const;

/** Runs `work` once the node has indexed the school. Then stops the node and deletes everything. */
export async function withCrowdSchool<Result>(
  { users: count, processes, databaseUrl, print }: CrowdSchoolOptions,
  work: (school: CrowdSchool) => Promise<Result>,
): Promise<Result> {
  const parent = await mkdtemp(join(tmpdir(), "lyceum-crowd-"));
  let node: ChildNode | undefined;
  try {
    const folder = await nodeFolder(parent, 1, {});
    const studentsPerCourse = Math.min(studentsPerCourseMax, count);
    const courses = Math.ceil((count * coursesPerStudent) / studentsPerCourse);
    // One in twenty teaches.
    const people = Math.ceil(count * 1.06);
    const size = { people, courses, studentsPerCourse, assignments: 3, materials: 10, queries: 4 };
    const made = await seedSchool({ data: folder.path, databaseUrl, size, seed: 1, print() {} });
    print(`${people} people in ${courses} courses, ${made.rows} rows`);
    const users = await signInStudents({ ...folder.config, databaseUrl }, count);
    node = startChildNode(folder, {
      LYCEUM_PROCESSES: String(processes),
      ...(databaseUrl === null ? {} : { LYCEUM_DATABASE_URL: databaseUrl }),
    });
    await untilAllProcessesRun(node, processes);
    await untilIndexed(node, made);
    await untilIdle(node);
    print("the node has caught up");
    return await work({ node, made, users });
  } finally {
    await node?.stop();
    await rm(parent, { recursive: true, force: true });
  }
}

async function signInStudents(config: Config, count: number): Promise<User[]> {
  const { kernel, close } = await openNode({
    config: { ...config, embeddingModel: "off" },
    log() {},
    webRoot: null,
  });
  try {
    const { value: rows } = await kernel.store.read(async (database) => {
      const db = tablesOf<CoursesTables & MaterialsTables & AssignmentsTables>(database);
      return {
        enrolments: await db.selectFrom("enrolments").select(["course_id", "person_id", "role"]).execute(),
        materials: await db.selectFrom("materials").select(["course_id", "id"]).execute(),
        assignments: await db
          .selectFrom("assignments")
          .select(["course_id", "id"])
          .orderBy("due_at")
          .execute(),
      };
    });
    const materials = Map.groupBy(rows.materials, (row) => row.course_id);
    // The last one is still open.
    const assignments = new Map(rows.assignments.map((row) => [row.course_id, row.id]));
    const teachers = rows.enrolments.filter(({ role }) => role !== "student");
    const teacherTokens = await openSessions(kernel, [...new Set(teachers.map((row) => row.person_id))]);
    const courses = new Map<string, Course>();
    for (const { course_id: courseId, person_id: teacherId } of teachers)
      courses.set(courseId, {
        courseId,
        materialIds: (materials.get(courseId) ?? []).map(({ id }) => id),
        assignmentId: present(assignments.get(courseId), "each course has an assignment"),
        quizId: await addQuiz(kernel, present(teacherTokens.get(teacherId), "a session"), courseId),
      });
    const enrolled = rows.enrolments.filter(({ role }) => role === "student");
    const students = [...new Map(enrolled.map((row) => [row.person_id, row.course_id]))].slice(0, count);
    if (students.length < count) throw new RangeError(`Only ${students.length} students are enrolled.`);
    const tokens = await openSessions(
      kernel,
      students.map(([personId]) => personId),
    );
    await kernel.settle();
    return students.map(([personId, courseId]) => ({
      token: present(tokens.get(personId), "a session"),
      course: present(courses.get(courseId), "each course has an instructor"),
    }));
  } finally {
    await close();
  }
}

/** Tokens by person. It skips the passwords, because hashing them would take longer than the benchmark. */
export async function openSessions(
  { store, services }: Kernel,
  personIds: readonly string[],
): Promise<Map<string, string>> {
  const steps = stepsOf<IdentityTables>({ store, clock, random });
  const tokens = new Map<string, string>();
  for (const batch of batchesOf(personIds, sessionsPerStep)) {
    const sessions = await steps.write(async (step) => {
      const opened = [];
      for (const personId of batch)
        opened.push({
          personId,
          session: await openSession({ ...step, origin, identified() {} }, personId, "full"),
        });
      return opened;
    });
    for (const { personId, session } of sessions)
      tokens.set(personId, await sealSession(services.tokens, session));
  }
  return tokens;
}

async function addQuiz(kernel: Kernel, token: string, courseId: string): Promise<string> {
  async function call(operation: string, input: JsonObject) {
    const request = {
      operation,
      input,
      token,
      origin,
      idempotencyKey: null,
      atLeast: null,
      requestId: "crowd",
    };
    return (await kernel.call(request)).output as Record<"itemId" | "quizId", string>;
  }
  const options = ["Mercury", "Venus", "Mars"].map((text, at) => ({
    id: `o${at}`,
    text,
    credit: at === 0 ? 1 : 0,
  }));
  const slots = await Promise.all(
    Array.from({ length: questionCount }, async (_, at) => {
      const content = { type: "single_choice", text: `Which planet is number ${at + 1}?`, options };
      return { itemId: (await call("items.createItem", { courseId, content })).itemId, points: 1 };
    }),
  );
  const quiz = { courseId, title: "Planets", sections: [{ slots }], published: true };
  return (await call("quizzes.createQuiz", quiz)).quizId;
}

async function untilIndexed({ url }: ChildNode, { admin: email, password }: MadeSchool): Promise<void> {
  const { token } = (await schoolClient([url], null)("identity.signIn", { email, password })) as {
    token: string;
  };
  for (; ; await sleep(1_000)) {
    const state = (await schoolClient([url], token)("search.getIndexState", {})) as Record<string, number>;
    if (state.position === state.feedPosition && state.queuedFiles === 0 && state.entriesWithoutVector === 0)
      return;
  }
}

/** Jobs go on after the index is done, and would count as the cost of whatever is measured next. */
async function untilIdle({ pid }: ChildNode): Promise<void> {
  for (let before = -Infinity; cpuMsOfTree(pid) - before > idleCpuMsMax; await sleep(idleMs))
    before = cpuMsOfTree(pid);
}
