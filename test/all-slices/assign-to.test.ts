/** Work for some sections or students. `test/noninterference` checks that it stays hidden from the others. */
import assert from "node:assert/strict";
import { after, before, beforeEach, test } from "node:test";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { dayMs, hourMs, minuteMs } from "#base/time-units.ts";
import { openTestKernel, personToken } from "#kernel/testing.ts";
import type { Assignment } from "#slices/assignments/schema.ts";
import { type BuiltCourse, buildBareCourse, buildCourse, type Persona } from "#slices/courses/fixtures.ts";
import { numberQuestion } from "#slices/games/fixtures.ts";
import { buildPerson } from "#slices/identity/fixtures.ts";
import { buildAttempt, buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";
import type { Quiz } from "#slices/quizzes/quiz/get-quiz.ts";
import { rosterOf, schoolRows } from "#slices/rosters/fixtures.ts";

type Ids = Record<`${"assignment" | "section" | "course" | "groupSet" | "enrollment"}Id`, string>;
type Rows = Record<"items" | "cells" | "columns" | "assignees", JsonObject[]>;

let school: BuiltCourse;
let courseId: string;
let courseCount = 0;
let setCount = 0;
let start: number;
/** `student` is in the early section, `classmate` in the late one, and `outsider` in none. */
let early: string;
let late: string;
const students = ["student", "classmate", "outsider"] as const;

const call = <Output = Ids & Rows>(as: Persona, name: string, input: JsonObject) =>
  school.test.must<Output>(school.people[as].token, name, input);
const teach = (name: string, input: JsonObject) => call("instructor", name, { courseId, ...input });
const enroll = (who: Persona, role: string) =>
  teach("courses.enrollPerson", { email: school.people[who].email, role });
const move = (who: Persona, ...sectionIds: string[]) =>
  teach("courses.setSectionsOfPeople", { people: [{ personId: school.people[who].id, sectionIds }] });
const day = (count: number) => start + count * dayMs;
const goTo = (at: number) => school.test.clock.advance(at - school.test.clock.now());
const section = (id: string, dates: JsonObject = {}) => ({ kind: "section", id, ...dates });
const named = (who: Persona) => ({ kind: "student", id: school.people[who].id });
const onlyFor = (...assignees: JsonObject[]) => ({ assignTo: { everyoneElse: false, assignees } });
const also = (...assignees: JsonObject[]) => ({ assignTo: { everyoneElse: true, assignees } });
const staggered = () => also(section(early, { dueAt: day(2) }), section(late, { dueAt: day(9) }));
const get = (as: Persona, assignmentId: string) =>
  call<Assignment>(as, "assignments.getAssignment", { assignmentId });
const getQuiz = (as: Persona, quizId: string) => call<Quiz>(as, "quizzes.getQuiz", { quizId });
const dueDates = (id: string) => Promise.all(students.map(async (as) => (await get(as, id)).mine?.dueAt));

async function assign(more: JsonObject) {
  const report = { title: "Lab report", pointsMax: 10, acceptsText: true, published: true, dueAt: day(5) };
  return (await teach("assignments.createAssignment", { ...report, ...more })).assignmentId;
}

async function submit(as: Persona, assignmentId: string) {
  await call(as, "assignments.saveDraft", { assignmentId, text: "Done.", version: 0 });
  await call(as, "assignments.submitDraft", { assignmentId, version: 1 });
}

async function quizFor(settings: JsonObject) {
  return buildQuiz(school, [{ itemId: (await buildItem(school, numberQuestion(7))).itemId }], settings);
}

async function notificationsOf(as: Persona, id: string) {
  await school.test.kernel.settle();
  const { items } = await call(as, "notifications.listNotifications", {});
  return items.filter(({ subjectId }) => subjectId === id).map(({ kind }) => kind);
}

before(async () => {
  school = await buildCourse(await openTestKernel({ slices }));
});
after(() => school.test.close());
beforeEach(async () => {
  const course = await buildBareCourse(school.test, school.people.instructor, {
    code: `LAB-${++courseCount}`,
  });
  school = { ...school, course };
  courseId = course.courseId;
  start = school.test.clock.now();
  for (const who of students) await enroll(who, "student");
  early = (await teach("courses.createSection", { name: "Early" })).sectionId;
  late = (await teach("courses.createSection", { name: "Late" })).sectionId;
  await move("student", early);
  await move("classmate", late);
});

test("the page, calendar, reminders, gradebook and late work all use a section's date", async () => {
  const assignmentId = await assign({ ...staggered(), latePolicy: "fixed", latePercent: 20 });
  assert.deepEqual(await dueDates(assignmentId), [day(2), day(9), day(5)]);
  const calendar = await call("student", "calendar.getCalendar", { courseId, from: start, to: day(3) });
  assert.deepEqual(
    calendar.items.map(({ startsAt }) => startsAt),
    [day(2)],
  );
  goTo(day(1.5));
  await school.test.kernel.settle();
  assert.equal((await notificationsOf("student", assignmentId)).length, 2);
  assert.deepEqual(await notificationsOf("classmate", assignmentId), ["assignment_published"]);
  goTo(day(3));
  const { cells, columns } = await call("student", "grades.getStudentGrades", { courseId });
  assert.deepEqual([cells[0]?.isMissing, columns[0]?.dueAt], [true, day(2)]);
  assert.partialDeepStrictEqual(await call("student", "assignments.getMySubmission", { assignmentId }), {
    terms: { latePercentNow: 20, isOwnDate: false },
  });
  await submit("student", assignmentId);
  goTo(day(6));
  await submit("classmate", assignmentId);
  assert.deepEqual((await get("instructor", assignmentId)).counts, {
    expected: 3,
    submitted: 2,
    late: 1,
    toGrade: 2,
    toRelease: 0,
    missing: 1,
  });
  const { items } = await call("instructor", "assignments.listSubmissions", { assignmentId, filter: "late" });
  assert.deepEqual(
    items.map((line) => JSON.stringify(line).includes(school.people.student.id)),
    [true],
  );
});

test("two sections give the later date, a name beats a section, and an extension adds to either", async () => {
  await move("outsider", early, late);
  const named = { kind: "student", id: school.people.classmate.id, dueAt: day(1) };
  const assignmentId = await assign(also(...staggered().assignTo.assignees, named));
  await call("instructor", "activities.setExtension", {
    courseId: school.course.courseId,
    activityId: assignmentId,
    studentId: school.people.student.id,
    dueAt: day(3),
  });
  assert.deepEqual(await dueDates(assignmentId), [day(3), day(1), day(9)]);
});

test("work for others isn't missing, and students are notified once it's for them", async () => {
  const assignmentId = await assign(onlyFor(section(early)));
  goTo(day(6));
  assert.deepEqual(await notificationsOf("classmate", assignmentId), []);
  assert.deepEqual((await call("classmate", "grades.getStudentGrades", { courseId })).columns, []);
  assert.partialDeepStrictEqual((await get("instructor", assignmentId)).counts, { expected: 1, missing: 1 });
  assert.equal((await call("instructor", "assignments.listSubmissions", { assignmentId })).items.length, 1);
  await call("instructor", "assignments.updateAssignment", { assignmentId, version: 1, ...also() });
  assert.deepEqual(await notificationsOf("classmate", assignmentId), ["assignment_published"]);
});

test("a student who changes sections keeps started work, and nothing becomes late or missing", async () => {
  const shared = await assign(staggered());
  const [done, untouched] = [await assign(onlyFor(section(late))), await assign(onlyFor(section(late)))];
  const past = await assign(onlyFor(section(early, { dueAt: day(1) })));
  const coming = await assign(onlyFor(section(early, { dueAt: day(20) }), section(late, { dueAt: day(27) })));
  await submit("classmate", done);
  goTo(day(3));
  await move("classmate", early);
  const own = await Promise.all([shared, done, past, coming].map((id) => get("classmate", id)));
  assert.deepEqual(
    own.map(({ mine }) => [mine?.state, mine?.dueAt]),
    [
      ["to_do", day(9)],
      ["submitted", day(5)],
      ["to_do", day(1)],
      ["to_do", day(20)],
    ],
  );
  await assert.rejects(get("classmate", untouched), /exist/);
});

test("answers wait for the last section and its extra time, even after a release", async () => {
  const sitting = (id: string, opensAt: number) => section(id, { opensAt, closesAt: opensAt + hourMs });
  const quizId = await quizFor({
    ...onlyFor(sitting(early, start), sitting(late, day(7))),
    reviewSolutions: "after_submit",
  });
  await teach("activities.setExtension", {
    activityId: quizId,
    studentId: school.people.classmate.id,
    timeFactor: 1.5,
  });
  await assert.rejects(buildAttempt(school, quizId, { as: "classmate" }), /isn't open yet/);
  await buildAttempt(school, quizId, { responses: [{ text: "7" }], isOpen: true });
  goTo(day(1));
  await school.test.kernel.settle();
  assert.equal((await getQuiz("student", quizId)).mine?.state, "graded", "the section's deadline submits it");
  await call("instructor", "quizzes.releaseResults", { quizId });
  goTo(day(7) + 90 * minuteMs);
  assert.deepEqual((await getQuiz("student", quizId)).review, {
    grade: true,
    answers: false,
    solutions: false,
  });
  goTo(day(7) + 91 * minuteMs);
  assert((await getQuiz("student", quizId)).review.solutions);
});

test("answers also wait if sections only open at different times", async () => {
  const dates = { ...also(section(late, { opensAt: day(7) })), closesAt: day(8) };
  const quizId = await quizFor({ ...dates, reviewSolutions: "after_submit" });
  assert.equal((await getQuiz("student", quizId)).review.answers, false);
});

test("an exam is closed between a student's sittings, and a section without dates doesn't open it", async () => {
  const lecture = (await teach("courses.createSection", { name: "Lecture" })).sectionId;
  const last = { opensAt: day(7), closesAt: day(8) };
  const quizId = await quizFor(
    also(section(lecture), section(early, { closesAt: day(1) }), section(late, last)),
  );
  await move("student", lecture, late);
  await move("outsider", early, late);
  goTo(day(3));
  await move("classmate", early);
  for (const as of students) assert.partialDeepStrictEqual((await getQuiz(as, quizId)).rules, last, as);
});

test("an open exam survives a move and the deletion of its section, and stays closed book", async () => {
  await move("classmate", early);
  const quizId = await quizFor({ ...onlyFor(section(early, { closesAt: day(1) })), timeLimitMinutes: 30 });
  const attemptId = await buildAttempt(school, quizId, { isOpen: true });
  await move("student", late);
  await call("instructor", "courses.deleteSection", { sectionId: early });
  await assert.rejects(call("student", "courses.listGroupSets", { courseId }), /closed.book|paused/i);
  await call("student", "quizzes.submitAttempt", { attemptId });
  await call("instructor", "quizzes.addTime", { quizId, minutes: 5 });
  assert.equal((await getQuiz("classmate", quizId)).rules.closesAt, day(1) + 5 * minuteMs);
  await assert.rejects(getQuiz("outsider", quizId), /exist/);
});

test("a move doesn't extend an exam that is under way, or reopen submitted work", async () => {
  const quizId = await quizFor(
    onlyFor(section(early, { closesAt: day(4) }), section(late, { opensAt: day(7), closesAt: day(8) })),
  );
  const assignmentId = await assign(staggered());
  await submit("student", assignmentId);
  goTo(day(3));
  const attemptId = await buildAttempt(school, quizId, { isOpen: true });
  await move("student", late);
  assert.partialDeepStrictEqual((await getQuiz("student", quizId)).rules, {
    opensAt: null,
    closesAt: day(4),
  });
  await call("student", "quizzes.submitAttempt", { attemptId });
  assert.equal((await get("student", assignmentId)).mine?.dueAt, day(2));
});

test("staff see each distinct date in lists and on the calendar", async () => {
  await assign({ ...staggered(), availableFrom: day(1) });
  await quizFor({
    ...onlyFor(section(early, { closesAt: day(3) }), section(late, { closesAt: day(3) })),
    closesAt: day(4),
  });
  const { items } = await teach("calendar.getCalendar", { from: start, to: day(10) });
  assert.deepEqual(
    items.map(({ startsAt }) => startsAt),
    [1, 2, 3, 5, 9].map(day),
  );
  const listed = async (as: Persona, name: string) =>
    (await call<{ items: Assignment[] }>(as, name, { courseId })).items[0]?.assignedDates;
  assert.equal((await listed("instructor", "assignments.listAssignments"))?.length, 3);
  assert.deepEqual(await listed("instructor", "quizzes.listQuizzes"), [
    { opensAt: null, dueAt: null, closesAt: day(3) },
  ]);
  assert.deepEqual(await listed("student", "assignments.listAssignments"), []);
});

test("a group across sections shares the latest date of its members, and keeps what it has submitted", async () => {
  const { groupSetId, groupId } = await pair("student", "classmate");
  const shared = await assign({ ...staggered(), groupSetId });
  assert.deepEqual(await dueDates(shared), [day(9), day(9), day(5)]);
  const borrowed = await assign({ ...onlyFor(section(late)), groupSetId });
  goTo(day(3));
  for (const id of [shared, borrowed]) await submit("student", id);
  await call("instructor", "courses.removeGroup", { groupId });
  for (const id of [shared, borrowed]) assert.equal((await get("student", id)).mine?.state, "submitted");
});

const addGroup = async (groupSetId: string, name: string) =>
  String((await call("instructor", "courses.addGroups", { groupSetId, name })).items[0]?.groupId);

async function pair(...members: Persona[]) {
  const { groupSetId } = await teach("courses.createGroupSet", { name: `Pairs ${++setCount}` });
  const groupId = await addGroup(groupSetId, "Pair");
  const place = (who: Persona, id: string | null) =>
    call("instructor", "courses.setGroupOfPerson", {
      groupSetId,
      groupId: id,
      personId: school.people[who].id,
    });
  for (const who of members) await place(who, groupId);
  return { groupSetId, groupId, place };
}

const lateIn = async (assignmentId: string) => [
  (await get("instructor", assignmentId)).counts?.late,
  (await call("instructor", "assignments.listSubmissions", { assignmentId, filter: "late" })).items.length,
];

for (const [who, at, expected] of [
  ["classmate", 7, 0],
  ["student", 3, 1],
] as const)
  for (const change of ["is removed", "gets other members"])
    test(`a group's submission stays ${expected ? "late" : "on time"} when the group ${change}`, async () => {
      const { groupSetId, groupId, place } = await pair(who);
      await move("outsider", early);
      const assignmentId = await assign({ ...staggered(), groupSetId });
      goTo(day(at));
      await submit(who, assignmentId);
      assert.deepEqual(await lateIn(assignmentId), [expected, expected]);
      if (change === "is removed") await call("instructor", "courses.removeGroup", { groupId });
      else {
        await place(who, null);
        await place("outsider", groupId);
      }
      assert.deepEqual(await lateIn(assignmentId), [expected, expected]);
    });

const isMissing = async (who: Persona) =>
  (await call(who, "grades.getStudentGrades", { courseId })).cells.map((cell) => cell.isMissing);

test("a member who moves to a section with later dates doesn't make their group's submission on time", async () => {
  const { groupSetId } = await pair("student", "outsider");
  const assignmentId = await assign({
    groupSetId,
    ...onlyFor(section(early), section(late, { dueAt: day(9) })),
  });
  goTo(day(7));
  await submit("outsider", assignmentId);
  await move("outsider", late);
  assert.deepEqual(await lateIn(assignmentId), [1, 1]);
});

for (const [how, get] of [
  ["joining a group", (place) => place("outsider", true)],
  ["a new member", (place) => place("student", false)],
  ["a member's new section", () => move("classmate", early)],
] satisfies [string, (place: (who: Persona, isFirst: boolean) => Promise<unknown>) => Promise<unknown>][])
  test(`group work that a student gets through ${how} after its deadline isn't missing`, async () => {
    const { groupSetId, groupId, place } = await pair("student");
    const otherId = await addGroup(groupSetId, "Other");
    for (const who of ["classmate", "outsider"] as const) await place(who, otherId);
    await assign({ groupSetId, ...onlyFor(section(early)) });
    goTo(day(6));
    await get((who, isFirst) => place(who, isFirst ? groupId : otherId));
    assert.deepEqual([await isMissing("student"), await isMissing("outsider")], [[true], [false]]);
    await move("outsider", early);
    assert.deepEqual(await isMissing("outsider"), [false]);
  });

test("whether work was missed before a move depends on the old section's deadline", async () => {
  await assign(onlyFor(section(early, { dueAt: day(2) }), section(late, { dueAt: day(9) })));
  goTo(day(3));
  await move("student");
  await move("student", early);
  goTo(day(6));
  await move("classmate");
  goTo(day(10));
  await move("classmate", late);
  assert.deepEqual([await isMissing("student"), await isMissing("classmate")], [[true], [false]]);
});

test("leaving a group and coming back doesn't undo having missed its work", async () => {
  const { groupSetId, groupId, place } = await pair("student", "outsider");
  await assign({ groupSetId, ...onlyFor(section(early)) });
  goTo(day(6));
  await place("outsider", null);
  await place("outsider", groupId);
  assert.deepEqual(await isMissing("outsider"), [true]);
});

test("a visitor with later dates leaves no trace in a group, even if they have submitted with another", async () => {
  const { groupSetId, groupId, place } = await pair("student");
  const otherId = await addGroup(groupSetId, "Other");
  await place("classmate", otherId);
  const assignmentId = await assign({ groupSetId, ...staggered() });
  goTo(day(3));
  for (const who of ["student", "classmate"] as const) await submit(who, assignmentId);
  await place("classmate", groupId);
  await place("classmate", otherId);
  assert.deepEqual(await lateIn(assignmentId), [1, 1]);
});

test("work doesn't become overdue when the member with later dates leaves", async () => {
  const { groupSetId, place } = await pair("student", "classmate");
  await assign({ groupSetId, ...staggered() });
  goTo(day(5));
  await place("classmate", null);
  assert.deepEqual(await isMissing("student"), [false]);
});

test("a member's dates are kept if any earlier deadline has passed while they were in the group", async () => {
  const { groupSetId, groupId, place } = await pair("student", "outsider");
  await assign({ groupSetId, ...staggered() });
  goTo(day(3));
  await place("classmate", groupId);
  goTo(day(7));
  await place("classmate", null);
  assert.deepEqual(await isMissing("student"), [false]);
});

test("a group that has missed its deadline doesn't get a new member's, and that member isn't late", async () => {
  const { groupSetId, groupId, place } = await pair("student");
  const assignmentId = await assign({ groupSetId, ...staggered() });
  goTo(day(3));
  await place("classmate", groupId);
  goTo(day(7));
  await submit("student", assignmentId);
  await place("classmate", null);
  const states = await Promise.all(
    (["student", "classmate"] as const).map(async (who) => (await get(who, assignmentId)).mine?.state),
  );
  assert.deepEqual(states, ["late", "submitted"]);
});

test("a group keeps its submission if a member leaves while the assignment is in the trash", async () => {
  const { groupSetId, place } = await pair("student", "outsider");
  const activityId = await assign({ groupSetId, ...onlyFor(section(early)) });
  await submit("outsider", activityId);
  await call("instructor", "activities.deleteActivity", { activityId });
  await place("student", null);
  await call("instructor", "activities.restoreActivity", { activityId });
  assert.equal((await get("outsider", activityId)).mine?.state, "submitted");
});

const newcomer = (name: string) =>
  buildPerson(
    school.test,
    { name, email: `${name}@example.org`, roles: ["student"] },
    seededRandom(name.length),
  );

test("a group keeps the dates of a member whose account is erased", async () => {
  const { id: personId, email } = await newcomer("erin");
  const { groupSetId, groupId } = await pair("student");
  await teach("courses.enrollPerson", { email, role: "student" });
  await teach("courses.setSectionsOfPeople", { people: [{ personId, sectionIds: [late] }] });
  await call("instructor", "courses.setGroupOfPerson", { groupSetId, groupId, personId });
  const byName = also({ kind: "student", id: personId, dueAt: day(9) });
  const ids = [await assign({ groupSetId, ...staggered() }), await assign({ groupSetId, ...byName })];
  goTo(day(7));
  for (const id of ids) await submit("student", id);
  await call("admin", "identity.setPersonActive", { personId, active: false });
  const { id } = await call<{ id: string }>("admin", "identity.previewErasure", { personId });
  await school.test.kernel.settle();
  await call("admin", "identity.erasePerson", { erasureId: id, confirmEmail: email });
  await school.test.kernel.settle();
  for (const each of ids) assert.deepEqual(await lateIn(each), [0, 0]);
  assert.doesNotMatch(
    JSON.stringify(await teach("courses.getAssignTo", { activityId: String(ids[1]) })),
    new RegExp(personId),
  );
});

test("a group keeps the dates of a named member whose account is merged into another", async () => {
  const [old, kept] = [await newcomer("bo"), await newcomer("bob")];
  const { groupSetId, groupId } = await pair("student");
  await teach("courses.enrollPerson", { email: old.email, role: "student" });
  const place = (id: string | null) =>
    call("instructor", "courses.setGroupOfPerson", { groupSetId, groupId: id, personId: old.id });
  await place(groupId);
  const assignmentId = await assign({ groupSetId, ...also({ kind: "student", id: old.id, dueAt: day(9) }) });
  goTo(day(7));
  await submit("student", assignmentId);
  await place(null);
  await call("admin", "identity.mergePeople", { fromId: old.id, intoId: kept.id, confirmName: old.name });
  await school.test.kernel.settle();
  assert.deepEqual(await lateIn(assignmentId), [0, 0]);
});

test("a merge of two named accounts keeps the later dates, also for work in the trash", async () => {
  const [old, kept] = [await newcomer("cyd"), await newcomer("cyril")];
  for (const { email } of [old, kept]) await teach("courses.enrollPerson", { email, role: "student" });
  const assignmentId = await assign(
    also({ kind: "student", id: old.id, dueAt: day(9) }, { kind: "student", id: kept.id }),
  );
  goTo(day(7));
  await school.test.must(personToken(old.id, "student"), "assignments.submitDraft", {
    assignmentId,
    version: 0,
    text: "Done.",
  });
  await call("instructor", "activities.deleteActivity", { activityId: assignmentId });
  await call("admin", "identity.mergePeople", { fromId: old.id, intoId: kept.id, confirmName: old.name });
  await school.test.kernel.settle();
  await call("instructor", "activities.restoreActivity", { activityId: assignmentId });
  assert.deepEqual(await lateIn(assignmentId), [0, 0]);
});

test("students whose group was removed still owe its work, by their own deadline", async () => {
  const { groupSetId, groupId } = await pair("classmate");
  await assign({ groupSetId, ...staggered() });
  goTo(day(7));
  await call("instructor", "courses.removeGroup", { groupId });
  assert.deepEqual(await isMissing("classmate"), [false]);
  goTo(day(10));
  assert.deepEqual(await isMissing("classmate"), [true]);
});

test("work isn't missing for a student who gets their first group after its deadline", async () => {
  const { groupSetId, groupId, place } = await pair("student");
  await place("outsider", await addGroup(groupSetId, "Other"));
  await assign({ groupSetId });
  goTo(day(6));
  for (const who of ["classmate", "outsider"] as const) await place(who, groupId);
  assert.deepEqual(await Promise.all(students.map(isMissing)), [[true], [false], [true]]);
});

test("a member's dates are kept if the group's extension ran out while they were in it", async () => {
  const { groupSetId, groupId, place } = await pair("student");
  const assignmentId = await assign({ groupSetId, ...staggered() });
  await call("instructor", "activities.setExtension", {
    courseId: school.course.courseId,
    activityId: assignmentId,
    groupId,
    dueAt: day(4),
  });
  goTo(day(3));
  await place("classmate", groupId);
  goTo(day(6));
  await place("classmate", null);
  assert.deepEqual(await isMissing("student"), [false]);
});

test("a student can still reach their group's draft when the member who had the work leaves", async () => {
  const { groupSetId, place } = await pair("student", "outsider");
  const assignmentId = await assign({ groupSetId, ...onlyFor(section(early)) });
  await call("outsider", "assignments.saveDraft", { assignmentId, text: "Half of it", version: 0 });
  await place("student", null);
  assert.match(
    JSON.stringify(await call("outsider", "assignments.getMySubmission", { assignmentId })),
    /Half of it/,
  );
  goTo(day(6));
  assert.notDeepEqual(await isMissing("outsider"), [true]);
});

test("a student keeps work that they submitted after the member who had it left, also once they leave too", async () => {
  const { groupSetId, place } = await pair("student", "outsider");
  const assignmentId = await assign({ groupSetId, ...onlyFor(section(early)) });
  await call("outsider", "assignments.saveDraft", { assignmentId, text: "Done.", version: 0 });
  await place("student", null);
  await call("outsider", "assignments.submitDraft", { assignmentId, version: 1 });
  await place("outsider", null);
  assert.match(
    JSON.stringify(await call("outsider", "assignments.getMySubmission", { assignmentId })),
    /Done/,
  );
});

test("a student who leaves a group with a draft takes none of its dates along", async () => {
  const { groupSetId, place } = await pair("classmate", "outsider");
  const assignmentId = await assign({
    groupSetId,
    ...onlyFor(section(early), section(late, { dueAt: day(9) })),
  });
  await call("outsider", "assignments.saveDraft", { assignmentId, text: "Half of it", version: 0 });
  const next = await addGroup(groupSetId, "Next");
  await place("classmate", null);
  for (const who of ["student", "outsider"] as const) await place(who, next);
  assert.equal((await get("student", assignmentId)).mine?.dueAt, day(5));
});

test("a graded attempt stays on time if a member leaves while a later one is withdrawn", async () => {
  const { groupSetId, groupId, place } = await pair("student", "classmate");
  const assignmentId = await assign({
    groupSetId,
    latePolicy: "per_day",
    latePercent: 10,
    attemptsMax: 3,
    resubmission: "after_release",
  });
  await call("instructor", "activities.setExtension", {
    courseId: school.course.courseId,
    activityId: assignmentId,
    groupId,
    dueAt: day(9),
  });
  goTo(day(7));
  async function send() {
    const { draft } = await call<{ draft: { version: number } }>("student", "assignments.getMySubmission", {
      assignmentId,
    });
    return call<{ submissionId: string }>("student", "assignments.submitDraft", {
      assignmentId,
      version: draft.version,
      text: "Done.",
    });
  }
  const { submissionId } = await send();
  await call("instructor", "assignments.gradeSubmission", {
    submissionId,
    attempt: 1,
    version: 1,
    points: 10,
  });
  await call("instructor", "assignments.releaseGrades", { assignmentId });
  await send();
  await call("student", "assignments.withdrawSubmission", { assignmentId, attempt: 2 });
  await place("classmate", null);
  assert.partialDeepStrictEqual(await call("classmate", "grades.getStudentGrades", { courseId }), {
    cells: [{ points: 10 }],
  });
});

test("taking a member out of a group doesn't reveal whether it has submitted anonymous work", async () => {
  const seen = [];
  for (const submitter of ["student", "outsider"] as const) {
    const { groupSetId, place } = await pair("student", "classmate");
    await place("outsider", await addGroup(groupSetId, "Other"));
    const shared = await assign({ isAnonymous: true, groupSetId, ...staggered() });
    const borrowed = await assign({
      isAnonymous: true,
      groupSetId,
      ...onlyFor(section(late), named("outsider")),
    });
    for (const id of [shared, borrowed]) await submit(submitter, id);
    await place("classmate", null);
    seen.push([await dueDates(shared), await dueDates(borrowed)]);
  }
  assert.deepEqual(seen[0], seen[1]);
  goTo(day(6));
  const { cells } = await call("student", "grades.getStudentGrades", { courseId });
  assert.deepEqual(
    cells.filter((cell) => cell.isMissing),
    [],
    "work that they only had through the other member is optional",
  );
});

test("anonymous group work stays on time if a member leaves the course after names are shown", async () => {
  const { groupSetId } = await pair("student", "classmate");
  const assignmentId = await assign({ isAnonymous: true, groupSetId, ...staggered() });
  goTo(day(7));
  await submit("student", assignmentId);
  await call("instructor", "assignments.showNames", { assignmentId, reason: "A question of authorship" });
  const { items } = await teach("courses.listEnrollments", {});
  const member = items.find(({ personId }) => personId === school.people.classmate.id);
  await call("instructor", "courses.endEnrollment", { enrollmentId: String(member?.enrollmentId) });
  assert.deepEqual(await lateIn(assignmentId), [0, 0]);
});

test("giving anonymous work to one more student doesn't show their pseudonym", async () => {
  const assignmentId = await assign({ isAnonymous: true, ...onlyFor(section(early)) });
  await submit("student", assignmentId);
  const listed = async () =>
    (await call("instructor", "assignments.listSubmissions", { assignmentId })).items;
  const before = await listed();
  await move("outsider", early);
  assert.deepEqual(await listed(), before);
});

test("sections with their own time get their own classes and announcements", async () => {
  const theirs = { title: "Lab", ...onlyFor(section(early), section(late, { opensAt: day(3) })) };
  await teach("live-classes.createClass", { ...theirs, startsAt: day(1), endsAt: day(1) + hourMs });
  await teach("courses.postAnnouncement", theirs);
  const seen = (name: string, field: string) =>
    Promise.all(
      students.map(async (as) => (await call(as, name, { courseId })).items.map((item) => item[field])),
    );
  assert.deepEqual(await seen("live-classes.listClasses", "startsAt"), [[day(1)], [day(3)], []]);
  goTo(day(3));
  await school.test.kernel.settle();
  assert.deepEqual(await seen("courses.listAnnouncements", "postedAt"), [[start], [day(3)], []]);
  await call("student", "courses.markAnnouncementsRead", { courseId });
  assert.deepEqual(
    (await teach("courses.listAnnouncements", {})).items.map(({ readers }) => readers),
    [
      { read: 0, students: 1 },
      { read: 1, students: 1 },
    ],
  );
});

test("a copy of the course shifts the dates of sections, and drops named students", async () => {
  await assign(onlyFor(section(early, { dueAt: day(2) }), named("outsider")));
  await teach("courses.copyCourse", { code: "COPY", term: "Next", shiftDays: 7 });
  await school.test.kernel.settle();
  const copy = (await call("instructor", "courses.listCourses", {})).items.find(
    ({ code }) => code === "COPY",
  );
  courseId = String(copy?.courseId);
  const activityId = String((await teach("assignments.listAssignments", {})).items[0]?.assignmentId);
  const { assignees } = await teach("courses.getAssignTo", { activityId });
  assert.deepEqual(
    assignees.map(({ name, dueAt }) => [name, dueAt]),
    [["Early", day(9)]],
  );
});

test("leaving students out of anonymous work doesn't reveal who has started it", async () => {
  const assignmentId = await assign({ isAnonymous: true });
  await submit("student", assignmentId);
  for (const kept of [early, late])
    await assert.rejects(
      call("instructor", "assignments.updateAssignment", {
        assignmentId,
        version: 1,
        ...onlyFor(section(kept)),
      }),
      /until names are shown/,
    );
  await call("instructor", "assignments.updateAssignment", { assignmentId, version: 1, ...staggered() });
});

test("moving or removing a student doesn't reveal whether they have started anonymous work", async () => {
  await move("classmate", early);
  const ids = [
    await assign({ isAnonymous: true, ...staggered() }),
    await assign({ isAnonymous: true, ...onlyFor(section(early)) }),
  ];
  for (const id of ids) await submit("student", id);
  const seen = () =>
    Promise.all(
      ids.map(async (assignmentId) => [
        (await get("instructor", assignmentId)).counts,
        (await call("instructor", "assignments.listSubmissions", { assignmentId })).items,
      ]),
    );
  const before = await seen();
  const both = ["student", "classmate"] as const;
  for (const who of both) {
    await move(who, late);
    assert.deepEqual(await seen(), before, who);
    assert.deepEqual(await Promise.all(ids.map(async (id) => (await get(who, id)).mine?.dueAt)), [
      day(9),
      day(5),
    ]);
  }

  goTo(day(10));
  const missing = async () =>
    (await call("classmate", "grades.getStudentGrades", { courseId })).cells.filter((cell) => cell.isMissing)
      .length;
  assert.equal(await missing(), 1, "the work of the old section is optional");
  await move("classmate", early);
  assert.equal(await missing(), 1, "it was optional when it was due");

  const { items } = await teach("courses.listEnrollments", {});
  for (const who of both) {
    const member = items.find(({ personId }) => personId === school.people[who].id);
    await call("instructor", "courses.endEnrollment", { enrollmentId: member?.enrollmentId ?? "" });
    assert.deepEqual(await seen(), before, who);
  }
});

test("anonymous work has the later dates after a move, and stays required if its section is deleted", async () => {
  await move("classmate", early);
  await move("outsider", early);
  const forAll = await assign({ isAnonymous: true, ...also(section(early, { dueAt: day(2) })) });
  const forEarly = await assign({ isAnonymous: true, ...onlyFor(section(early)) });
  for (const id of [forAll, forEarly]) await submit("student", id);
  await move("classmate", late);
  assert.deepEqual(await dueDates(forAll), [day(2), day(5), day(2)]);
  await call("instructor", "courses.deleteSection", { sectionId: early });
  goTo(day(6));
  const { cells } = await call("outsider", "grades.getStudentGrades", { courseId });
  assert.deepEqual(
    cells.map((cell) => cell.isMissing),
    [true, true],
  );
});

test("moving away and back doesn't undo having missed anonymous work", async () => {
  await move("classmate", early);
  const assignmentId = await assign({ isAnonymous: true, ...onlyFor(section(early)) });
  await submit("student", assignmentId);
  for (const at of [day(1), day(6)]) {
    goTo(at);
    await move("classmate", late);
    await move("classmate", early);
  }
  assert.equal((await get("classmate", assignmentId)).mine?.state, "missing");
  await call("instructor", "courses.deleteSection", { sectionId: early });
  assert.equal((await get("classmate", assignmentId)).mine?.state, "missing");
});

test("a member's new section gives anonymous group work its dates, also after it was submitted", async () => {
  const { groupSetId } = await pair("student", "outsider");
  const assignmentId = await assign({ isAnonymous: true, groupSetId, ...staggered() });
  await submit("student", assignmentId);
  await move("student", late);
  assert.deepEqual(await dueDates(assignmentId), [day(9), day(9), day(9)]);
});

test("an anonymous make-up that a student has only kept doesn't replace the original", async () => {
  await move("classmate", early);
  const original = await assign({});
  const activityId = await assign({ isAnonymous: true, ...onlyFor(section(early)) });
  const replaces = { rule: "make_up", activityIds: [original] };
  await call("instructor", "activities.updateActivity", { activityId, replaces });
  await submit("student", activityId);
  await move("classmate", late);
  goTo(day(6));
  assert.equal((await get("classmate", original)).mine?.state, "missing");
});

test("the number of groups that owe anonymous work doesn't tell which has submitted", async () => {
  const { groupSetId } = await teach("courses.createGroupSet", { name: "Alone" });
  for (const who of students) {
    const { items } = await call("instructor", "courses.addGroups", { groupSetId, name: who });
    const groupId = String(items[0]?.groupId);
    await call("instructor", "courses.setGroupOfPerson", {
      groupSetId,
      groupId,
      personId: school.people[who].id,
    });
  }
  const assignmentId = await assign({ isAnonymous: true, groupSetId });
  await submit("student", assignmentId);
  for (const [who, expected] of [
    ["student", 2],
    ["classmate", 1],
  ] as const) {
    await call("instructor", "courses.setGroupOfPerson", {
      groupSetId,
      groupId: null,
      personId: school.people[who].id,
    });
    assert.equal((await get("instructor", assignmentId)).counts?.expected, expected, who);
  }
});

/** Imports a course whose sections are the classes `a` and `b`, with each of these students in one of them. */
async function importRoster(classIds: Partial<Record<Persona, "a" | "b">>) {
  const { academicSessions, classes } = schoolRows([]);
  const enrollments = Object.entries({ instructor: "a", ...classIds }).map(([who, classSourcedId]) => ({
    sourcedId: `${who}-${classSourcedId}`,
    classSourcedId,
    userSourcedId: who,
    role: who === "instructor" ? "teacher" : "student",
  }));
  const archive = await rosterOf({
    academicSessions,
    classes: classes.map((each) => ({ ...each, courseSourcedId: "bio" })),
    enrollments,
  });
  const uploadId = await school.test.upload(`person:${school.people.admin.id}`, "roster.zip", archive);
  const { importId } = await call<{ importId: string }>("admin", "rosters.uploadOneRoster", {
    uploadId,
    combineClasses: true,
  });
  await school.test.kernel.settle();
  const { removals } = await call<{ removals: number }>("admin", "rosters.getOneRoster", { importId });
  await call("admin", "rosters.applyOneRoster", { importId, confirmRemovals: removals });
  await school.test.kernel.settle();
}

test("a roster that moves or removes students makes no work late, and anonymous work stays with its assistant", async () => {
  for (const who of ["instructor", ...students] as const)
    await call("admin", "rosters.setExternalId", {
      kind: "person",
      id: school.people[who].id,
      externalId: who,
    });
  await importRoster({ student: "a", classmate: "b", outsider: "b" });
  courseId = String((await call("admin", "rosters.listExternalIds", { kind: "course" })).items[0]?.id);
  await teach("courses.publishCourse", {});
  const sections = async () => (await teach("courses.listSections", {})).items;
  [early = "", late = ""] = (await sections()).map(({ sectionId }) => String(sectionId));
  const { enrollmentId } = await enroll("assistant", "teaching_assistant");
  await call("instructor", "courses.limitAssistant", { enrollmentId, isLimited: true });
  await move("assistant", late);
  const { groupSetId } = await pair("student", "outsider");
  const shared = await assign({ groupSetId, ...staggered() });
  const own = await assign(onlyFor(section(late, { dueAt: day(9) })));
  const anonymous = await assign({ isAnonymous: true, ...staggered() });
  goTo(day(7));
  await submit("student", shared);
  for (const id of [own, anonymous]) await submit("classmate", id);

  await importRoster({ student: "a", classmate: "a" });
  assert.deepEqual(
    (await sections()).map(({ studentCount }) => studentCount),
    [2, 0],
  );
  assert.partialDeepStrictEqual((await get("classmate", own)).mine, { state: "submitted", dueAt: day(9) });
  for (const id of [shared, own, anonymous]) assert.deepEqual(await lateIn(id), [0, 0]);
  const listed = async (assignmentId: string) =>
    (await call("assistant", "assignments.listSubmissions", { assignmentId, filter: "work" })).items.length;
  assert.deepEqual([await listed(anonymous), await listed(own)], [1, 0]);
});

test("bad assignees and dates are refused, and change nothing", async () => {
  const assignmentId = await assign(staggered());
  await submit("student", assignmentId);
  for (const [change, message] of [
    [onlyFor(), /at least one/],
    [also(section(early), section(early)), /twice/],
    [also(section(courseId)), /isn't in the course/],
    [{ availableFrom: day(3) }, /“Early” are out of order/],
    [onlyFor(section(late)), /have started it/],
  ] as const)
    await assert.rejects(
      call("instructor", "assignments.updateAssignment", { assignmentId, version: 1, ...change }),
      message,
    );
  await assert.rejects(
    call("student", "forum.startDiscussion", {
      courseId,
      title: "Us",
      body: "Hi",
      ...onlyFor(section(early)),
    }),
    /who teach/,
  );
  assert.deepEqual(await dueDates(assignmentId), [day(2), day(9), day(5)]);
});

test("an assistant can give their section more time for started work, but not less", async () => {
  const { enrollmentId } = await enroll("assistant", "teaching_assistant");
  await call("instructor", "courses.limitAssistant", { enrollmentId, isLimited: true });
  await move("assistant", late);
  const assignmentId = await assign(staggered());
  await submit("student", assignmentId);
  const change = (input: JsonObject) =>
    call("assistant", "assignments.updateAssignment", { assignmentId, version: 1, ...input });
  await assert.rejects(change(also(section(late, { dueAt: day(8) }))), /only an instructor/);
  await assert.rejects(change(onlyFor(section(late, { dueAt: day(9) }))), /limited to your sections/);
  await assert.rejects(change(also(section(early, { dueAt: day(8) }))), /isn't in the course/);
  await change({ ...also(section(late, { dueAt: day(10) })), seenGradeChanges: "none" });
  assert.deepEqual(await dueDates(assignmentId), [day(2), day(10), day(5)]);
});

test("a limited assistant's message in a shared exam only reaches their sections", async () => {
  const { enrollmentId } = await enroll("assistant", "teaching_assistant");
  await call("instructor", "courses.limitAssistant", { enrollmentId, isLimited: true });
  const quizId = await quizFor({ timeLimitMinutes: 30 });
  await assert.rejects(call("assistant", "quizzes.sendExamMessage", { quizId, text: "Hi" }), /no section/);
  await move("assistant", late);
  await call("instructor", "quizzes.sendExamMessage", { quizId, text: "Skip 2" });
  await call("assistant", "quizzes.sendExamMessage", { quizId, text: "Stay seated" });
  type Messages = { messages: { text: string; isForSomeSections: boolean }[] };
  async function seenBy(as: Persona) {
    const { attemptId } = await call<{ attemptId: string }>(as, "quizzes.startAttempt", { quizId });
    const { messages } = await call<Messages>(as, "quizzes.getAttemptStatus", { attemptId });
    await call(as, "quizzes.submitAttempt", { attemptId });
    return messages.map(({ text }) => text);
  }
  assert.deepEqual(
    [await seenBy("student"), await seenBy("classmate")],
    [["Skip 2"], ["Skip 2", "Stay seated"]],
  );
  const { messages } = await call<Messages>("instructor", "quizzes.monitorExam", { quizId });
  assert.deepEqual(
    messages.map(({ isForSomeSections }) => isForSomeSections),
    [false, true],
  );
});

test("a limited assistant's count of grades to release doesn't follow another section's closing date", async () => {
  const { enrollmentId } = await enroll("assistant", "teaching_assistant");
  await call("instructor", "courses.limitAssistant", { enrollmentId, isLimited: true });
  await move("assistant", early);
  const assignTo = onlyFor(section(early, { closesAt: day(2) }), section(late));
  const quizId = await quizFor({ reviewGrade: "after_close", ...assignTo });
  await buildAttempt(school, quizId);
  const toRelease = async (as: Persona) =>
    (await call<{ counts: JsonObject }>(as, "activities.getActivity", { activityId: quizId })).counts
      .toRelease;
  assert.deepEqual([await toRelease("instructor"), await toRelease("assistant")], [1, 0]);
});
