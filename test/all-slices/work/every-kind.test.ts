/** One table for every kind of work: its states, an extension, a hidden module, an archived course, a copy and a deletion. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { OutputOf } from "#app/client-types.ts";
import { addEveryKind } from "#app/releases/term/add-work.ts";
import { addCourse } from "#app/releases/term/course.ts";
import { doEveryKind, doing } from "#app/releases/term/do-work.ts";
import { day, type Student } from "#app/releases/term/term.ts";
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import { activityKind } from "#slices/activities/api.ts";
import { buildPaper, buildPaperExam } from "#slices/paper-exams/fixtures.ts";
import { agreedStates, ask, requireFactsRecorded, termFor } from "./pages.ts";

/** A row for each activity: the state at first, once it's done, after its deadline without any work, and with an extension. */
const table = {
  "Essay 1": ["to_do", "submitted", "missing", "to_do"],
  "Review 1": ["upcoming", "graded", "missing", "upcoming"],
  "Project 1": ["to_do", "submitted", "missing", "to_do"],
  "Debate 1": ["to_do", "submitted", "missing", "to_do"],
  "Quiz 1": ["to_do", "graded", "missing", "to_do"],
  "Survey 1": ["to_do", "graded", "missing", "to_do"],
  "Game 1": ["to_do", "graded", "missing", "to_do"],
  Attendance: ["to_do", "graded", "to_do", "to_do"],
  "Lesson 1": ["to_do", "graded", "missing", "to_do"],
  "Lab 1": ["to_do", "submitted", "to_do", "to_do"],
  "Lab score 1": ["to_do", "graded", "to_do", "to_do"],
  "Midterm 1": ["to_do", "submitted", "to_do", "to_do"],
  "Sheet 1": ["to_do", "submitted", "missing", "to_do"],
  "Oral 1": ["to_do", "graded", "to_do", "to_do"],
} as const;
const column = (at: number) =>
  Object.fromEntries(Object.entries(table).map(([title, row]) => [title, row[at]]));

test("every kind of work", async (t) => {
  const term = await termFor(t);
  const teams = [["ada", "fay"], ["ben", "cleo", "eli"], ["dev"]] as const;
  const course = await addCourse(term, { code: "ALL", title: "Everything", teams });
  const { courseId, idOf } = course;
  await addEveryKind(course, 1, { classAt: day(0, 9), dueAt: day(7) });
  const builder = () => ({ ...term.school(), must: term.school().call });
  const onPaper = ["Midterm 1", "Sheet 1"];
  for (const title of onPaper) {
    const input = { courseId, title, isHomework: title === "Sheet 1" };
    course.note(
      "column",
      title,
      (await buildPaperExam(builder(), await term.tokenOf("grace"), input)).examId,
    );
  }
  async function doAll(who: Student) {
    await doEveryKind(course, 1, who, 80);
    for (const title of onPaper) await buildPaper(builder(), idOf(title), term.person(who).id);
  }
  for (const title of ["Lesson 1", "Sheet 1"])
    await term.teach("activities.updateActivity", { activityId: idOf(title), dueAt: day(7) });
  const list = async (input = {}) => (await ask(course, "grace", "activities.listActivities", input)).items;
  const all = await list();
  const work = doing(course);
  const totalOf = async (who: Student) => (await ask(course, who, "grades.getStudentGrades")).total;

  await t.test("is in the table", async () => {
    assert.deepEqual(
      new Set(all.map(({ kind }) => kind)),
      new Set(activityKind.of(slices).map(({ about }) => about.kind)),
    );
    assert.deepEqual(await agreedStates(course, "ben"), column(0));
  });

  await t.test("is upcoming until it opens", async () => {
    const opening = all.filter(({ can }) => can.dates.includes("opensAt"));
    for (const opensAt of [day(2), null]) {
      for (const { activityId } of opening)
        await term.teach("activities.updateActivity", { activityId, opensAt });
      const states = await agreedStates(course, "ben");
      for (const { title } of opening)
        assert.equal(states[title], opensAt === null ? "to_do" : "upcoming", title);
    }
  });

  await t.test("is hidden with its module", async () => {
    const moduleId = await course.addModule("Later", false);
    const placeable = all.filter(({ can }) => can.place).map(({ title }) => title);
    await course.place(moduleId, ...placeable);
    assert.deepEqual(Object.keys(await agreedStates(course, "ada")).sort(), ["Attendance", "Oral 1"]);
    assert.equal((await ask(course, "ada", "grades.getStudentGrades")).columns.length, 2);
    await course.place(await course.addModule("Now"), ...placeable);
    assert.deepEqual(await agreedStates(course, "ada"), column(0));
  });

  await t.test("is in progress, done, missing, or extended", async () => {
    await work.draft("ada", "Essay 1");
    await work.draft("fay", "Project 1");
    await work.start("fay", "Quiz 1");
    await work.study("ada", "Lesson 1", null);
    assert.partialDeepStrictEqual(await agreedStates(course, "ada"), {
      "Essay 1": "draft",
      "Project 1": "draft",
      "Lesson 1": "draft",
    });
    assert.equal((await agreedStates(course, "fay"))["Quiz 1"], "draft");
    await doAll("ada");
    await work.submit("ada", "Project 1");
    await work.submit("fay", "Essay 1");
    for (const { activityId, groupSetId, can } of all) {
      const date = (["dueAt", "closesAt"] as const).find((name) => can.extension.includes(name));
      const owner =
        groupSetId === null ? { studentId: term.person("dev").id } : { groupId: course.teamId(2) };
      if (date !== undefined)
        await ask(course, "grace", "activities.setExtension", { activityId, ...owner, [date]: day(30) });
    }
    await term.skipTo(day(8));
    await work.review("ada", "Review 1");
    await term.skipTo(day(20));
    assert.deepEqual(await agreedStates(course, "ada"), column(1));
    assert.deepEqual(await agreedStates(course, "ben"), column(2));
    assert.deepEqual(await agreedStates(course, "dev"), column(3));
    await requireFactsRecorded(course);
  });

  await t.test("can be done during an extension, and late if it has a due date", async () => {
    await doAll("dev");
    const { "Review 1": _review, "Project 1": _project, ...alone } = column(1);
    assert.partialDeepStrictEqual(await agreedStates(course, "dev"), alone);
    await work.submit("fay", "Debate 1");
    await work.study("fay", "Lesson 1", 90);
    assert.equal((await agreedStates(course, "fay"))["Debate 1"], "late");
  });

  await t.test("isn't missing with an excuse or a grade in the gradebook", async () => {
    const graded = all.filter(({ isGraded }) => isGraded);
    for (const { title, activityId: columnId, courseId } of graded) {
      await course.enter(title, { cleo: "excused", eli: 1 });
      await term.teach("grades.updateGradeColumn", { courseId, columnId, releasesEntered: true });
    }
    for (const [who, state] of [
      ["cleo", "excused"],
      ["eli", "graded"],
    ] as const) {
      const states = await agreedStates(course, who);
      for (const { title } of graded) assert.equal(states[title], state, `${who}, ${title}`);
    }
  });

  await t.test("goes to the trash, and comes back with its grades", async () => {
    const before = await totalOf("ada");
    for (const { activityId, title } of all) {
      await term.teach("activities.deleteActivity", { activityId });
      const { columns } = await ask(course, "ada", "grades.getStudentGrades");
      assert(!columns.some(({ columnId }) => columnId === activityId), title);
      await assert.rejects(term.act("ada", "activities.getActivity", { activityId }));
      assert.deepEqual(
        (await list({ isDeleted: true })).map((each) => each.title),
        [title],
      );
      await term.teach("activities.restoreActivity", { activityId });
    }
    assert.deepEqual([await totalOf("ada"), await agreedStates(course, "ada")], [before, column(1)]);
  });

  await t.test("is duplicated, and copied to another course, as a draft without anyone's work", async () => {
    const other = await addCourse(term, { code: "NEW", title: "Another", teams: [["ada"]] });
    const before = await totalOf("ada");
    for (const { activityId, title, kind, pointsMax, dueAt } of all.filter(({ can }) => can.duplicate))
      for (const [name, input] of [
        ["duplicateActivity", {}],
        ["copyActivity", { toCourseId: other.courseId }],
      ] as const) {
        const made = await term.teach<{ activityId: string }>(`activities.${name}`, { activityId, ...input });
        const copy = await term.teach<OutputOf<"activities.getActivity">>("activities.getActivity", {
          activityId: made.activityId,
        });
        assert.deepEqual(
          [copy.kind, copy.pointsMax, copy.dueAt, copy.counts?.submitted ?? 0],
          [kind, pointsMax, dueAt, 0],
          title,
        );
      }
    assert.deepEqual([await totalOf("ada"), await agreedStates(course, "ada")], [before, column(1)]);
    assert.deepEqual(await agreedStates(other, "ada"), {});
    await requireFactsRecorded(course);
  });

  await t.test("stops when its course is archived", async () => {
    const { percent, letter, ...before } = present(await totalOf("dev"), "a total");
    // Work that is due after the end will never be missing, so submitting nothing more no longer lowers the total.
    const total = { ...before, percent, letter, ifNothingMore: { percent, letter } };
    await term.teach("courses.archiveCourse", { courseId });
    await term.skipTo(day(50));
    assert.partialDeepStrictEqual(await agreedStates(course, "dev"), { "Project 1": "closed" });
    assert.deepEqual(
      [await totalOf("dev"), await agreedStates(course, "ben").then((states) => states["Essay 1"])],
      [total, "missing"],
    );
    for (const { activityId } of all)
      for (const name of ["deleteActivity", "duplicateActivity", "updateActivity"])
        await assert.rejects(term.teach(`activities.${name}`, { activityId }), (error: Error) =>
          /archived/.test(String(error.cause)),
        );
  });
});
