/**
 * A generated school in its tenth week. Every student is signed in, has submitted nine assignments in each of three courses,
 * and has an open quiz. For about half of them, the next assignment is due tomorrow.
 */

import type { Config } from "#app/settings/config.ts";
import { present } from "#base/assert.ts";
import { batchesOf } from "#base/batches.ts";
import { systemClock as clock } from "#base/clock.ts";
import type { JsonObject } from "#base/json.ts";
import { systemRandom as random } from "#base/random.ts";
import { dayMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import { stepsOf } from "#kernel/declare/step.ts";
import type { Kernel } from "#kernel/kernel.ts";
import type { CoursesTables } from "#slices/courses/tables.ts";
import { openSession, sealSession } from "#slices/identity/sessions/sessions.ts";
import type { IdentityTables } from "#slices/identity/tables.ts";
import type { MaterialsTables } from "#slices/materials/tables.ts";
import { type Course, questionCount, type User } from "./actions.ts";

export interface CrowdSchool {
  readonly admin: { readonly email: string; readonly password: string };
  readonly users: readonly User[];
  /** One for each course. */
  readonly teachers: readonly User[];
}

const coursesPerStudent = 3;
/** Large courses, because a new node takes seconds to index each course and to make its practice questions. */
const studentsPerCourseMax = 1_000;
const sessionsPerStep = 200;
const origin = { transport: "internal", address: null, agent: "crowd" } as const;

/** Creates it with the code in `checkout`, because an older version can't open the school of a newer one. */
export async function createCrowdSchool(
  checkout: string,
  config: Config,
  count: number,
  size = sizeFor(count),
): Promise<CrowdSchool> {
  // Its sandboxed processes inherit our import hook, but may only read their own checkout.
  process.execArgv = process.execArgv.filter((flag) => !flag.startsWith("--import="));
  const { seedSchool }: typeof import("../school/seed.ts") = await import(`${checkout}/bench/school/seed.ts`);
  const { data, databaseUrl } = config;
  const { admin: email, password } = await seedSchool({ data, databaseUrl, size, seed: 1, print() {} });
  return { admin: { email, password }, ...(await signInPeople(checkout, config, count)) };
}

function sizeFor(students: number) {
  const studentsPerCourse = Math.min(studentsPerCourseMax, Math.ceil(students / 2));
  const courses = Math.ceil((students * coursesPerStudent) / studentsPerCourse);
  // One in twenty teaches.
  const people = Math.ceil(students * 1.06);
  return { people, courses, studentsPerCourse, assignments: 9, materials: 10, threads: 4 };
}

async function signInPeople(
  checkout: string,
  config: Config,
  count: number,
): Promise<Omit<CrowdSchool, "admin">> {
  const { openNode }: typeof import("#app/compose.ts") = await import(`${checkout}/src/app/compose.ts`);
  const theirs: { openSessions: typeof openSessions } = await import(`${checkout}/bench/crowd/school.ts`);
  const { kernel, close } = await openNode({
    config: { ...config, embeddingModel: "off" },
    log() {},
    webRoot: null,
  });
  try {
    const { value: rows } = await kernel.store.read(async (database) => {
      const db = tablesOf<CoursesTables & MaterialsTables>(database);
      return {
        enrollments: await db.selectFrom("enrollments").select(["course_id", "person_id", "role"]).execute(),
        materials: await db.selectFrom("materials").select(["course_id", "id"]).execute(),
      };
    });
    const materials = Map.groupBy(rows.materials, (row) => row.course_id);
    const teachers = rows.enrollments.filter(({ role }) => role !== "student");
    const teacherTokens = await theirs.openSessions(kernel, [
      ...new Set(teachers.map((row) => row.person_id)),
    ]);
    const courses = new Map<string, Course>();
    for (const { course_id: courseId, person_id: teacherId } of teachers)
      courses.set(courseId, {
        courseId,
        materialIds: (materials.get(courseId) ?? []).map(({ id }) => id),
        ...(await addWork(
          callerOf(kernel, present(teacherTokens.get(teacherId), "a session")),
          courseId,
          courses.size,
        )),
      });
    const enrolled = rows.enrollments.filter(({ role }) => role === "student");
    const students = [...new Map(enrolled.map((row) => [row.person_id, row.course_id]))].slice(0, count);
    if (students.length < count) throw new RangeError(`Only ${students.length} students are enrolled.`);
    const tokens = await theirs.openSessions(
      kernel,
      students.map(([personId]) => personId),
    );
    await kernel.settle();
    const userOf = (personId: string, courseId: string) => ({
      token: present(tokens.get(personId) ?? teacherTokens.get(personId), "a session"),
      course: present(courses.get(courseId), "each course has an instructor"),
    });
    return {
      users: students.map(([personId, courseId]) => userOf(personId, courseId)),
      teachers: teachers.map((row) => userOf(row.person_id, row.course_id)),
    };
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
          session: await openSession({ ...step, origin, identified() {} }, personId, "full", {
            lock: undefined,
          }),
        });
      return opened;
    });
    for (const { personId, session } of sessions)
      tokens.set(personId, await sealSession(services.tokens, session));
  }
  return tokens;
}

type Caller = (operation: string, input: JsonObject) => Promise<unknown>;

function callerOf(kernel: Kernel, token: string): Caller {
  const request = { token, origin, idempotencyKey: null, atLeast: null, requestId: "crowd" };
  return async (operation, input) => (await kernel.call({ ...request, operation, input })).output;
}

/** Gives the school's `nth` course an open quiz and an open assignment. */
export async function addWork(asTeacher: Caller, courseId: string, nth: number) {
  const call = (operation: string, input: JsonObject) =>
    asTeacher(operation, input) as Promise<Record<"itemId" | "quizId" | "assignmentId", string>>;
  const dueAt = clock.now() + (nth % (2 * coursesPerStudent) === 0 ? 1 : 6) * dayMs;
  const options = ["Mercury", "Venus", "Mars"].map((text, at) => ({
    id: `o${at}`,
    text,
    credit: at === 0 ? 1 : 0,
  }));
  const slots = await Promise.all(
    Array.from({ length: questionCount }, async (_, at) => {
      const content = { type: "single_choice", text: `Which planet is number ${at + 1}?`, options };
      return { itemId: (await call("question-bank.createItem", { courseId, content })).itemId, points: 1 };
    }),
  );
  const quiz = { courseId, title: "Planets", parts: [{ slots }], published: true };
  const assignment = { courseId, title: "Week 10", pointsMax: 20, dueAt, acceptsText: true, published: true };
  return {
    quizId: (await call("quizzes.createQuiz", quiz)).quizId,
    assignmentId: (await call("assignments.createAssignment", assignment)).assignmentId,
  };
}
