/** What a whole class sends together, on two nodes with PostgreSQL: no conflicts, and few round trips. */
import assert from "node:assert/strict";
import { after, before, describe, type TestContext, test } from "node:test";
import pg from "pg";
import { slices } from "#app/slices.ts";
import { ManualClock } from "#base/clock.ts";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { Busy } from "#engines/errors.ts";
import { openPostgresStore } from "#engines/store/postgres/open.ts";
import { createTestDatabase, type TestDatabase } from "#engines/store/testing/postgres-cluster.ts";
import { gate, isWaitingForTurn, until } from "#engines/store/testing/postgres-store.ts";
import { withAccess } from "#engines/store/with-access.ts";
import { pauseMs } from "#kernel/run/patience.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { type BuiltCourse, buildCourse, type Persona } from "#slices/courses/fixtures.ts";
import { buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";

/** In the order in which a student sends them, each with the round trips that it may take. */
const commands: readonly (readonly [operation: string, roundTripsMax: number, input: JsonObject])[] = [
  ["notifications.markNotificationsRead", 6, {}],
  ["assignments.saveDraft", 15, { version: 0, text: "Twice" }],
  ["assignments.saveDraft", 13, { version: 1, text: "Twice a day" }],
  ["assignments.submitDraft", 22, { version: 2, text: "Twice a day." }],
  ["quizzes.startAttempt", 19, {}],
  ["quizzes.saveAnswer", 12, { position: 0, sequence: 1, response: { text: "Mars" } }],
  ["quizzes.submitAttempt", 17, {}],
];

let database: TestDatabase;
let school: BuiltCourse;
let nodes: Record<"student" | "classmate", Awaited<ReturnType<typeof openNode>>>;
let keys = 0;

async function openNode(seed: number) {
  const clock = new ManualClock();
  const real = await openPostgresStore({ url: database.url, clock, log: { error() {} } });
  const hooks = { beforeCommit: async () => {} };
  const store = withAccess(real, {
    read: real.read,
    write: (work, options) => real.write((tx) => work(tx).finally(hooks.beforeCommit), options),
  });
  const masterKey = new Uint8Array(32);
  const kernel = await openTestKernel({ slices, store, clock, masterKey, random: seededRandom(seed) });
  return { kernel, store, hooks };
}

/** Adds an assignment and a quiz. Returns a function that sends a command about them, to each student's own node. */
async function addWork() {
  const { assignmentId } = await school.test.must<{ assignmentId: string }>(
    school.people.instructor.token,
    "assignments.createAssignment",
    {
      courseId: school.course.courseId,
      title: "The tides",
      pointsMax: 5,
      acceptsText: true,
      published: true,
    },
  );
  const planet = { type: "short_text", text: "Which planet is red?", answers: [{ text: "Mars" }] };
  const quizId = await buildQuiz(school, [{ itemId: (await buildItem(school, planet)).itemId }]);
  await school.test.kernel.settle();
  const attempts = new Map<Persona, JsonObject>();
  function subjectOf(as: Persona, operation: string): JsonObject | undefined {
    if (operation.startsWith("notifications")) return { subjectIds: [assignmentId] };
    return operation.startsWith("assignments") ? { assignmentId } : attempts.get(as);
  }
  return async (as: keyof typeof nodes, operation: string, input: JsonObject) => {
    const whole = { ...(subjectOf(as, operation) ?? { quizId }), ...input };
    const how = { key: `key-${++keys}` };
    const output = await nodes[as].kernel.must<JsonObject>(school.people[as].token, operation, whole, how);
    if (operation === "quizzes.startAttempt") attempts.set(as, output);
  };
}

type Statement = string | pg.QueryConfig;
type Send = () => Promise<unknown>;

/** Lets `around` see every statement. It must send them in their order. */
function intercept(t: TestContext, around: (client: pg.Client, sql: string, send: Send) => Promise<unknown>) {
  const query: (this: pg.Client, ...all: [Statement]) => Promise<unknown> = pg.Client.prototype.query;
  t.mock.method(pg.Client.prototype, "query", function (this: pg.Client, ...all: [Statement]) {
    return around(this, typeof all[0] === "string" ? all[0] : all[0].text, () => query.apply(this, all));
  });
}

// The hooks of a suite run before the one that stops the database server.
describe("two nodes on PostgreSQL", () => {
  before(async () => {
    database = await createTestDatabase();
    nodes = { student: await openNode(1), classmate: await openNode(2) };
    school = await buildCourse(nodes.student.kernel);
  });

  after(async () => {
    for (const { kernel, store } of Object.values(nodes)) await kernel.close().then(store.close);
    await database.drop();
  });

  test("two students who send the same command to different nodes don't conflict", async (t) => {
    const send = await addWork();
    const conflicts = () => Object.values(nodes).map(({ store }) => store.status().figures.conflicts_total);
    // The worst order: both have read before either writes.
    let mayWrite = gate();
    const writers = new Set<pg.Client>();
    intercept(t, (client, sql, send) => {
      if (/^(insert into|update) "/.test(sql)) writers.add(client);
      return writers.has(client) ? mayWrite.opened.then(send) : send();
    });
    for (const [operation, , input] of commands) {
      const earlier = conflicts();
      mayWrite = gate();
      writers.clear();
      const first = send("student", operation, input);
      await until(() => writers.size === 1);
      const second = send("classmate", operation, input);
      await until(async () => writers.size === 2 || (await isWaitingForTurn(database)));
      mayWrite.open();
      await Promise.all([first, second]);
      assert.deepEqual(conflicts(), earlier, operation);
    }
  });

  test("a submission waits while the database is busy, and other commands are refused", async (t) => {
    const send = await addWork();
    const { hooks, kernel } = nodes.student;
    const beforeCommit = t.mock.method(hooks, "beforeCommit", () => Promise.reject(new Busy("Too many.")));
    await assert.rejects(send("student", "notifications.markNotificationsRead", {}), Busy);
    const submitted = send("student", "assignments.submitDraft", { version: 0, text: "Twice a day." });
    const goOn = () => kernel.clock.advance(pauseMs);
    await until(() => beforeCommit.mock.callCount() > 3, goOn);
    beforeCommit.mock.restore();
    let isDone = false;
    await Promise.all([submitted.finally(() => (isDone = true)), until(() => isDone, goOn)]);
  });

  test("each command takes few round trips", async (t) => {
    const send = await addWork();
    const unanswered = new Map<pg.Client, number>();
    let roundTrips = 0;
    intercept(t, (client, _sql, send) => {
      const add = (count: number) => unanswered.set(client, (unanswered.get(client) ?? 0) + count);
      if (!unanswered.get(client)) roundTrips += 1;
      add(1);
      return send().finally(() => add(-1));
    });
    for (const [operation, roundTripsMax, input] of commands) {
      roundTrips = 0;
      await send("student", operation, input);
      assert.ok(roundTrips <= roundTripsMax, `${operation} took ${roundTrips} round trips`);
    }
  });
});
