/** What the common pages cost in a school with weeks of work: statements, scans, and reads that others make them repeat. */
import assert from "node:assert/strict";
import { after, before, type TestContext, test } from "node:test";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import type { Dependency } from "#engines/store/change-history.ts";
import { Connection } from "#engines/store/sqlite/connection.ts";
import { parseInput } from "#kernel/declare/problems.ts";
import { DependencyIndex, touchedBy } from "#kernel/live/dependency-index.ts";
import { isWholeTable } from "#kernel/reads/dependencies.ts";
import { ReadCache } from "#kernel/reads/read-cache.ts";
import { actorAuthenticator as authenticator, openTestKernel } from "#kernel/testing.ts";
import { type BuiltCourse, buildBareCourse, buildCourse, type Persona } from "#slices/courses/fixtures.ts";
import { numberQuestion } from "#slices/games/fixtures.ts";
import { readingByCourse, readingOfStudent } from "#slices/materials/api.ts";
import { buildAttempt, buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";
import { shownEvidence, shownEvidenceByCourse } from "#slices/skills/api.ts";
import { type Page, pages } from "../../bench/crowd/pages.ts";

/** Statements for a student in three courses: on a first visit after a classmate's, and on a return. */
const budgets = { home: [60, 10], course: [12, 1], material: [12, 0], assignment: [40, 0] } as const;
/** Statements for what a class shares on the home page. Its first visitor pays them. */
const classBudget = 18;
/** These have a few rows, however large the school is. */
const settingsTables = /\b(consent_defaults|kernel_result_holds|prediction_versions)\b/;

/** Whether a statement that names one student is answered from the rows of their whole class. */
function readsWholeClass(sql: string, plan: string): boolean {
  const [, table] = /^SEARCH (\w+) .*\((course|assignment|quiz|activity)_id=\?\)$/.exec(plan) ?? [];
  const namesStudent = new RegExp(
    `(where|and) \\(?("${table}"\\.)?"(student|person|owner)_id" (= \\?|in \\(\\?\\))`,
  );
  return table !== undefined && namesStudent.test(sql);
}

let school: BuiltCourse;
let shown: Record<keyof typeof budgets, Page>;
let work: Awaited<ReturnType<typeof addCourse>>;

before(async () => {
  school = await buildCourse(await openTestKernel({ slices }));
  await addCourse("instructor", ["student", "classmate"]);
  work = await addCourse("instructor", ["student", "classmate"]);
  const { courseId, materialId, assignmentId } = work;
  shown = {
    home: pages.home(),
    course: pages.course(courseId),
    material: pages.material(courseId, materialId),
    assignment: pages.assignment(courseId, assignmentId),
  };
});
after(() => school.test.close());

const call = (as: Persona, name: string, input: JsonObject) =>
  school.test.must<Record<"materialId" | "assignmentId", string>>(school.people[as].token, name, input);

let courseCount = 0;

/** A course in which the students have read, submitted and taken a quiz. Returns the same kinds of work, still to do. */
async function addCourse(teacher: Persona, students: readonly Persona[]) {
  const instructor = school.people[teacher];
  const course = await buildBareCourse(school.test, instructor, { code: `SKY-${++courseCount}` });
  const built = { ...school, course, people: { ...school.people, instructor } };
  const { courseId } = course;
  for (const student of students)
    await call(teacher, "courses.enrollPerson", {
      courseId,
      email: school.people[student].email,
      role: "student",
    });
  async function addWeek() {
    const common = { courseId, title: "The tides", published: true };
    const dueAt = school.test.clock.now() + 5 * dayMs;
    const { materialId } = await call(teacher, "materials.createPage", {
      ...common,
      text: "The Moon pulls at the sea.",
    });
    const { assignmentId } = await call(teacher, "assignments.createAssignment", {
      ...common,
      pointsMax: 5,
      dueAt,
      acceptsText: true,
    });
    const quizId = await buildQuiz(built, [{ itemId: (await buildItem(built, numberQuestion(7))).itemId }]);
    await school.test.kernel.settle();
    const next = await call(teacher, "materials.createPage", { ...common, text: "So does the Sun." });
    await call(teacher, "materials.setMaterialRelease", {
      materialId: next.materialId,
      version: 1,
      publishAt: null,
      availableFrom: null,
      availableUntil: dueAt,
      after: [{ kind: "assignment", id: assignmentId }],
      groupIds: [],
    });
    async function doAs(as: Persona) {
      await call(as, "materials.recordReading", { materialId });
      await call(as, "assignments.saveDraft", { assignmentId, text: "Twice a day.", version: 0 });
      await call(as, "assignments.submitDraft", { assignmentId, version: 1 });
      await buildAttempt(built, quizId, { as, responses: [{ text: "7" }] });
    }
    return { courseId, materialId, assignmentId, doAs };
  }
  const past = await addWeek();
  for (const student of students) await past.doAs(student);
  const coming = await addWeek();
  await school.test.kernel.settle();
  return coming;
}

/** Runs the watched reads of a page, a moment later. Returns what each of them took. */
async function load(t: TestContext, cache: ReadCache, as: Persona, { first, later }: Page) {
  const { kernel, clock } = school.test;
  clock.advance(1);
  const now = clock.now();
  const claims = await authenticator.verify(school.people[as].token, now);
  const origin = { transport: "http", address: null, agent: null } as const;
  const costs = [];
  for (const { read, input } of [...first, ...later]) {
    // These people have no sessions.
    if (read === "identity.whoAmI") continue;
    const operation = kernel.registry.byName(read) ?? assert.fail(read);
    const planned = {
      operation: read,
      input: parseInput(operation.input, input) as JsonObject,
      claims,
      internalActor: null,
      now,
      atLeast: null,
      origin,
    };
    const dependencies: Dependency[] = [];
    const { mock } = t.mock.method(Connection.prototype, "run");
    await cache.repeat({ store: kernel.store, slices, authenticator }, operation, planned, dependencies);
    mock.restore();
    const statements = mock.calls.filter((each) => !each.arguments[0].includes("sqlite_master"));
    costs.push({ read, dependencies, statements });
  }
  return costs;
}

/** The number of statements of each read, on the student's first visit and on the next. */
async function countVisits(t: TestContext, page: Page) {
  const cache = new ReadCache();
  await load(t, cache, "classmate", page);
  const visit = async () =>
    Object.fromEntries(
      (await load(t, cache, "student", page)).map(({ read, statements }) => [read, statements.length]),
    );
  return [await visit(), await visit()] as const;
}

test("no page depends on a whole table that grows, and no statement scans one or a whole class", async (t) => {
  const faults = new Set<string>();
  const visits = [
    ...Object.values(shown).map((page) => ["student", page] as const),
    ...[shown.home, shown.course].map((page) => ["instructor", page] as const),
  ];
  for (const [as, page] of visits)
    for (const { read, dependencies, statements } of await load(t, new ReadCache(), as, page)) {
      for (const { table } of dependencies.filter(isWholeTable)) faults.add(`${read} depends on ${table}`);
      for (const {
        this: connection,
        arguments: [sql, values],
      } of statements)
        for (const { detail } of (connection as Connection).run(`explain query plan ${sql}`, values).rows)
          if (/^SCAN [a-z]/.test(String(detail)) || readsWholeClass(sql, String(detail)))
            faults.add(`${read}: ${detail} in ${sql}`);
    }
  assert.deepEqual(
    [...faults].filter((fault) => !settingsTables.test(fault)),
    [],
  );
});

test("work repeats none of a classmate's or a stranger's reads", async (t) => {
  const elsewhere = await addCourse("otherInstructor", ["former"]);
  const index = new DependencyIndex<string>();
  for (const page of Object.values(shown))
    for (const { read, dependencies } of await load(t, new ReadCache(), "student", page))
      for (const [at, each] of dependencies.entries()) index.set(`${read} ${at} ${each.table}`, [each]);
  const repeated = new Set<string>();
  t.after(
    school.test.kernel.store.onChange((changes) => {
      for (const read of index.affectedBy(touchedBy(changes ?? assert.fail("anything may have changed"))))
        repeated.add(read);
    }),
  );
  await elsewhere.doAs("former");
  await work.doAs("classmate");
  await school.test.kernel.settle();
  assert.deepEqual([...repeated], []);
  await work.doAs("student");
  assert(
    [...repeated].some((read) => read.startsWith("progress.getToday")),
    "the student's own work is noticed",
  );
});

test("each page stays within its budget of statements", async (t) => {
  const over = [];
  for (const [name, page] of Object.entries(shown)) {
    const counts = (await countVisits(t, page)).map((visit) =>
      Object.values(visit).reduce((sum, count) => sum + count),
    );
    if (budgets[name as keyof typeof budgets].some((budget, at) => (counts[at] ?? 0) > budget))
      over.push(`${name}: ${counts}`);
  }
  assert.deepEqual(over, []);
});

test("on a return, every answer is kept whole", async (t) => {
  const made = [];
  for (const [as, { first, later }] of [
    ...Object.values(shown).map((page) => ["student", page] as const),
    ...[shown.home, pages.gradebook(work.courseId)].map((page) => ["instructor", page] as const),
  ])
    for (const read of [...first, ...later]) {
      const [cache, page] = [new ReadCache(), { first: [read], later: [], unwatched: [], dropped: [] }];
      await load(t, cache, as, page);
      if ((await load(t, cache, as, page)).length > cache.answers.hits) made.push(read.read);
    }
  // These tell the state of the node, which isn't in the store.
  assert.deepEqual([...new Set(made)], ["identity.getSchool", "cluster.getLeader"]);
});

test("more courses add no statements to a visit that follows a classmate's", async (t) => {
  const countAll = async () => {
    const counts = [];
    for (const page of Object.values(shown)) counts.push(await countVisits(t, page));
    return counts;
  };
  // Courses take turns at the next step by day. On this one, both counts plan a course like those that we add.
  school.test.clock.advance(2 * dayMs);
  const withThree = await countAll();
  await addCourse("instructor", ["student", "classmate"]);
  await addCourse("instructor", ["student", "classmate"]);
  assert.deepEqual(await countAll(), withThree);
});

test("loading what a class shares has a budget too", async (t) => {
  const count = async () =>
    (await load(t, new ReadCache(), "student", shown.home)).flatMap(({ statements }) => statements).length;
  const without = await count();
  await addCourse("instructor", ["student"]);
  const added = (await count()) - without;
  assert(added <= classBudget, `another course added ${added} statements`);
});

test("courses that are loaded together give the same as each alone", async () => {
  const other = await addCourse("instructor", ["student"]);
  const courseIds = [work.courseId, other.courseId];
  const studentId = school.people.student.id;
  const asked = {
    slices,
    studentId,
    studentIds: [studentId],
    isForGraders: false,
    now: school.test.clock.now(),
  };
  await school.test.kernel.store.read(async (db) => {
    const reading = await readingByCourse(db, { ...asked, courseIds });
    const evidence = await shownEvidenceByCourse(db, { ...asked, courseIds });
    assert.equal(reading.get(other.courseId)?.filter(({ state }) => state === "locked").length, 1);
    for (const courseId of courseIds) {
      assert.notDeepEqual(evidence.get(courseId)?.get(studentId)?.evidence, []);
      assert.deepEqual(evidence.get(courseId), await shownEvidence(db, { ...asked, courseId }));
      assert.deepEqual(reading.get(courseId), await readingOfStudent(db, { ...asked, courseId }));
    }
  });
});
