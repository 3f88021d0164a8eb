/** A large lecture course stays within the rows that one command may change. The test kernel counts them. */

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { slices } from "#app/slices.ts";
import { assertEvery } from "#base/assert-every.ts";
import type { JsonObject } from "#base/json.ts";
import { dayMs, hourMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { loadAssigned } from "#slices/courses/api.ts";
import { type BuiltCourse, buildCourse } from "#slices/courses/fixtures.ts";
import type { CoursesTables } from "#slices/courses/tables.ts";
import { selectClasses } from "#slices/live-classes/class/classes.ts";

type Output = Record<"sectionId" | "assignmentId", string> & { items: JsonObject[] };

let school: BuiltCourse;
let courseId: string;
const sectionIds: string[] = [];

const call = (name: string, input: JsonObject) =>
  school.test.must<Output>(school.people.instructor.token, name, input);
const teach = (name: string, input: JsonObject) => call(name, { courseId, ...input });
const tomorrow = () => school.test.clock.now() + dayMs;
const labs = (count: number, apartMs: number) => ({
  title: "Lab",
  assignTo: {
    everyoneElse: false,
    assignees: sectionIds
      .slice(0, count)
      .map((id, at) => ({ kind: "section", id, opensAt: tomorrow() + at * apartMs })),
  },
});
async function settledAssigned() {
  await school.test.kernel.settle();
  return (await school.test.kernel.store.read((db) => loadAssigned(db, [courseId]))).value;
}

before(async () => {
  school = await buildCourse(await openTestKernel({ slices }));
  courseId = school.course.courseId;
  for (let count = 0; count < 100; count++)
    sectionIds.push((await teach("courses.createSection", { name: `Lab ${count}` })).sectionId);
});
after(() => school.test.close());

test("a term of weekly classes, for ten sections apart and a hundred together", async () => {
  const term = { startsAt: tomorrow(), endsAt: tomorrow() + hourMs, weeks: 15 };
  await teach("live-classes.createClass", { ...term, ...labs(10, hourMs) });
  await teach("live-classes.createClass", { ...term, ...labs(100, 0) });
  const assigned = await settledAssigned();
  const { value } = await school.test.kernel.store.read((db) => selectClasses(db).execute());
  const sizes = Object.groupBy(value, ({ id }) => assigned.all(id).length);
  assert.deepEqual([assigned.ids.size, sizes[1]?.length, sizes[100]?.length], [165, 150, 15]);
});

test("too many copies of an announcement, or changes of sections, are refused", async () => {
  await teach("courses.postAnnouncement", labs(90, hourMs));
  await assert.rejects(teach("courses.postAnnouncement", labs(100, hourMs)), /different times/);
  await teach("courses.enrollPerson", { email: school.people.outsider.email, role: "student" });
  const { items } = await teach("courses.listEnrollments", {});
  const people = items.map(({ personId }) => ({ personId: String(personId), sectionIds }));
  await assert.rejects(teach("courses.setSectionsOfPeople", { people }), /fewer people/);
});

test("a section of 300 is deleted, and its students keep their work", async () => {
  const [sectionId = ""] = sectionIds;
  const rows = Array.from({ length: 300 }, (_, at) => ({
    course_id: courseId,
    section_id: sectionId,
    person_id: `student-${at}`,
  }));
  await school.test.kernel.store.write(({ database }) =>
    tablesOf<CoursesTables>(database).insertInto("section_members").values(rows).execute(),
  );
  const { assignmentId } = await teach("assignments.createAssignment", { ...labs(1, 0), pointsMax: 1 });
  await call("courses.deleteSection", { sectionId });
  const assigned = await settledAssigned();
  assertEvery(rows, ({ person_id }) => assigned.isFor(assignmentId, person_id));
  assert.equal((await teach("courses.listSections", {})).items.length, 99);
});
