/** Extensions, the states of students, and group work. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertEvery } from "#base/assert-every.ts";
import type { JsonObject } from "#base/json.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { buildBareCourse } from "../../courses/fixtures.ts";
import { eachCourse } from "../../courses/testing.ts";
import { materialsSlice } from "../../materials/slice.ts";
import { buildAssignment, buildExtension, buildGrade, buildSubmission } from "../fixtures.ts";
import type { Assignment } from "../schema.ts";
import { assignmentsSlice } from "../slice.ts";
import { deskOf, setting } from "../testing.ts";

eachCourse("extensions", [materialsSlice, assignmentsSlice], (built) => {
  const teach = <Output>(name: string, input: object) =>
    built().test.must<Output>(built().people.instructor.token, `assignments.${name}`, { ...input });
  const refusal = async (name: string, input: object) => {
    const { test: kernel, people } = built();
    const result = await kernel.call(people.instructor.token, `activities.${name}`, { ...input });
    return "failure" in result ? `${result.failure.code}: ${result.failure.message}` : "done";
  };
  const scopeOf = ({ courseId, assignmentId }: Assignment) => ({ courseId, activityId: assignmentId });
  const listed = async (assignment: Assignment) => {
    const { test: kernel, people } = built();
    return (
      await kernel.must<{ items: JsonObject[] }>(
        people.instructor.token,
        "activities.listExtensions",
        scopeOf(assignment),
      )
    ).items;
  };

  test("a later date for one student holds for them alone, and they are not told why", async () => {
    const { test: kernel } = built();
    const now = kernel.clock.now();
    const assignment = await setting(built(), { dueAt: now + 1_000, untilAt: now + 2_000 });
    const dueAt = now + 60_000;
    const given = await buildExtension(built(), assignment, { dueAt, reason: "In hospital." });
    const { id: personId, name } = built().people.assistant;
    assert.partialDeepStrictEqual(await listed(assignment), [
      { dueAt, reason: "In hospital.", name: "Ada Lovelace", updatedBy: { personId, name }, updatedAt: now },
    ]);
    kernel.clock.advance(3_000);
    const [student, classmate] = [deskOf(built(), assignment), deskOf(built(), assignment, "classmate")];
    assert.match(await classmate.addCode("late.md"), /^closed/);
    const { terms } = await student.mine();
    assert.deepEqual(
      [terms.dueAt, terms.untilAt, terms.isOwnDate, terms.window],
      [dueAt, dueAt, true, "open"],
    );
    assert(!JSON.stringify(await student.mine()).includes("hospital"));
    await student.add("shadow.md");
    assert.equal((await student.submit(1)).late, false);
    const seen = await student.must<Assignment>("getAssignment");
    assert.deepEqual([seen.mine?.state, seen.mine?.dueAt, seen.dueAt], ["submitted", dueAt, now + 1_000]);

    const { extensionId } = given;
    assert.match(await refusal("removeExtension", { extensionId, version: 7 }), /^stale_version/);
    assert.equal(await refusal("removeExtension", { extensionId, version: 1 }), "done");
    assert.equal((await student.must<Assignment>("getAssignment")).mine?.state, "late");
  });

  onSqlite().test(
    "an extension does not shorten the deadline when everybody's date moves past it",
    async () => {
      const { test: kernel, people } = built();
      const now = kernel.clock.now();
      const assignment = await setting(built(), { dueAt: now + 1_000, untilAt: now + 2_000 });
      const { assignmentId } = assignment;
      await buildExtension(built(), assignment, { dueAt: now + 5_000 });
      const everybodys = { dueAt: now + 60_000, untilAt: now + 70_000 };
      await teach("updateAssignment", { assignmentId, version: 2, ...everybodys });
      assert.deepEqual(
        (await listed(assignment)).map(({ dueAt, closesAt }) => [dueAt, closesAt]),
        [[null, null]],
        "everybody's date holds",
      );

      kernel.clock.advance(10_000);
      const desk = deskOf(built(), assignment);
      const { terms } = await desk.mine();
      assert.deepEqual(
        [terms.dueAt, terms.untilAt, terms.isOwnDate, terms.window],
        [everybodys.dueAt, everybodys.untilAt, false, "open"],
      );
      const counts = async () => (await teach<Assignment>("getAssignment", { assignmentId })).counts;
      assert.deepEqual(await counts(), {
        expected: 2,
        submitted: 0,
        late: 0,
        toGrade: 0,
        toRelease: 0,
        missing: 0,
      });
      await desk.add("shadow.md");
      assert.equal((await desk.submit(1)).late, false);
      assert.deepEqual(await counts(), {
        expected: 2,
        submitted: 1,
        late: 0,
        toGrade: 1,
        toRelease: 0,
        missing: 0,
      });
      const lines = await teach<{ items: { isLate: boolean }[] }>("listSubmissions", { assignmentId });
      assertEvery(lines.items, ({ isLate }) => !isLate);

      const earlier = { ...scopeOf(assignment), studentId: people.classmate.id };
      assert.match(await refusal("setExtension", { ...earlier, dueAt: now + 30_000 }), /earlier than/);
      assert.match(await refusal("setExtension", { ...earlier, closesAt: now + 65_000 }), /earlier than/);
      assert.match(await refusal("setExtension", { ...earlier, dueAt: everybodys.dueAt }), /changes nothing/);
    },
  );

  onSqlite().test("one more attempt may be used after the grade, too", async () => {
    const assignment = await setting(built(), { attemptsMax: 1 });
    const desk = deskOf(built(), assignment);
    await desk.add("first.md");
    await buildGrade(built(), await desk.submit(1));
    await teach("releaseGrades", { assignmentId: assignment.assignmentId });
    await desk.add("second.md");
    assert.match(await desk.code("submitDraft", { version: 3 }), /^already_graded/);
    await buildExtension(built(), assignment, { extraAttempts: 1 });
    assert.equal((await desk.submit(3)).attempt, 2);
  });

  test("an extension that makes no sense is refused, and one that somebody changed is not overwritten", async () => {
    const { test: kernel, people } = built();
    const now = kernel.clock.now();
    const assignment = await setting(built(), { availableFrom: now + 1_000 });
    const forStudent = { ...scopeOf(assignment), studentId: people.student.id };
    assert.match(await refusal("setExtension", forStudent), /changes nothing/);
    assert.match(
      await refusal("setExtension", { ...forStudent, dueAt: now }),
      /earlier than the assignment's/,
    );
    const outsider = { ...scopeOf(assignment), studentId: people.outsider.id, extraAttempts: 1 };
    assert.match(await refusal("setExtension", outsider), /isn't a student of the course/);
    assert.match(
      await refusal("setExtension", { ...scopeOf(assignment), extraAttempts: 1 }),
      /Choose a student/,
    );
    assert.equal(await refusal("setExtension", { ...forStudent, extraAttempts: 1 }), "done");
    assert.match(
      await refusal("setExtension", { ...forStudent, extraAttempts: 2, version: 0 }),
      /^stale_version/,
    );
    assert.equal(await refusal("setExtension", { ...forStudent, extraAttempts: 2, version: 1 }), "done");
    assert.deepEqual(
      (await listed(assignment)).map(({ extraAttempts }) => extraAttempts),
      [2],
    );
  });
});

eachCourse("where everybody stands", [materialsSlice, assignmentsSlice], (built) => {
  test("students find what to do, those who teach what to grade", async () => {
    const { test: kernel, people, course } = built();
    const now = kernel.clock.now();
    const make = (title: string, changes: object = {}) =>
      kernel.must<Assignment>(people.instructor.token, "assignments.createAssignment", {
        courseId: course.courseId,
        title,
        pointsMax: 10,
        published: true,
        filesMax: 2,
        dueAt: now + 50_000,
        ...changes,
      });
    const submitted = await make("d submitted");
    const late = await make("c late", { dueAt: now });
    const graded = await make("b graded");
    await make("a missing", { dueAt: now });
    await make("e upcoming", { availableFrom: now + 40_000 });
    const draft = await make("f draft");
    await make("g to do");
    await make("h unpublished", { published: false });
    kernel.clock.advance(10);
    await buildSubmission(built(), submitted);
    await buildSubmission(built(), late);
    await buildGrade(built(), await buildSubmission(built(), graded));
    const { assignmentId } = graded;
    await kernel.must(people.instructor.token, "assignments.releaseGrades", { assignmentId });
    await deskOf(built(), draft).add("begun.md");

    type Page = { items: Assignment[]; nextCursor: string | null };
    const list = (as: "student" | "instructor", input: object) =>
      kernel.must<Page>(people[as].token, "assignments.listAssignments", {
        courseId: course.courseId,
        ...input,
      });
    const states = async (input: object) =>
      (await list("student", input)).items.map(({ title, mine }) => `${title.slice(0, 1)} ${mine?.state}`);
    assert.deepEqual(await states({ sort: "title" }), [
      "a missing",
      "b graded",
      "c late",
      "d submitted",
      "e upcoming",
      "f draft",
      "g to_do",
    ]);
    assert.deepEqual(await states({ sort: "title", filter: "to_do" }), ["a missing", "f draft", "g to_do"]);
    assert.deepEqual(await states({ sort: "title", filter: "missing" }), ["a missing"]);
    assert.deepEqual(await states({ sort: "newest", limit: 1, filter: "submitted" }), ["d submitted"]);
    const first = await list("student", { sort: "title", limit: 2 });
    const next = await list("student", { sort: "title", limit: 2, cursor: first.nextCursor });
    assert.deepEqual(
      [...first.items, ...next.items].map(({ title }) => title.slice(0, 1)),
      ["a", "b", "c", "d"],
    );

    const counted = await list("instructor", { sort: "title", filter: "to_grade" });
    assert.deepEqual(
      counted.items.map(({ title, counts }) => [title, counts]),
      [
        ["c late", { expected: 2, submitted: 1, late: 1, toGrade: 1, toRelease: 0, missing: 1 }],
        ["d submitted", { expected: 2, submitted: 1, late: 0, toGrade: 1, toRelease: 0, missing: 0 }],
      ],
    );
    assert.equal((await list("instructor", { filter: "unpublished" })).items[0]?.title, "h unpublished");
    assert.equal((await list("student", {})).items[0]?.counts, null);
  });
});

eachCourse("a course without students", [materialsSlice, assignmentsSlice], (built) => {
  onSqlite().test("lists its assignments, which no one has to submit", async () => {
    const { test: kernel, people } = built();
    const { courseId } = await buildBareCourse(kernel, people.instructor, { code: "EMPTY-1" });
    await buildAssignment(built(), { courseId });
    const { items } = await kernel.must<{ items: Assignment[] }>(
      people.instructor.token,
      "assignments.listAssignments",
      { courseId },
    );
    const counts = { expected: 0, submitted: 0, late: 0, toGrade: 0, toRelease: 0, missing: 0 };
    assert.deepEqual(items[0]?.counts, counts);
  });
});

eachCourse("work of groups", [materialsSlice, assignmentsSlice], (built) => {
  onSqlite().test(
    "any member submits the shared draft for the group, and its members at that time are recorded",
    async () => {
      const { test: kernel, people, course } = built();
      const { instructor, student, classmate } = people;
      const courses = <Output>(name: string, input: object) =>
        kernel.must<Output>(instructor.token, `courses.${name}`, { ...input });
      const { groupSetId } = await courses<{ groupSetId: string }>("createGroupSet", {
        courseId: course.courseId,
        name: "Partners",
        groupCount: 1,
      });
      const { items } = await courses<{ items: { groupId: string }[] }>("listGroups", { groupSetId });
      const groupId = items[0]?.groupId;
      const assignment = await setting(built(), { groupSetId, acceptsText: true });
      const [ada, other] = [deskOf(built(), assignment), deskOf(built(), assignment, "classmate")];
      assert.match(await ada.addCode("alone.md"), /^no_group/);
      for (const personId of [student.id, classmate.id])
        await courses("setGroupOfPerson", { groupSetId, groupId, personId });

      await ada.add("ours.md");
      assert.equal((await other.mine()).draft.files[0]?.file.fileName, "ours.md");
      await other.write("Together.", 1);
      const receipt = await other.submit(2);
      assert.match(await ada.code("submitDraft", { version: 2 }), /^stale_version/);
      const mine = await ada.mine();
      assert.equal(mine.submission?.attempts[0]?.submittedBy.personId, classmate.id);
      assert.deepEqual(
        mine.terms.members.map(({ personId }) => personId).sort(),
        [student.id, classmate.id].sort(),
      );
      const { submissionId } = receipt;
      const own = await kernel.must<{ fileName: string }>(student.token, "assignments.downloadSubmission", {
        submissionId,
      });
      assert.equal(own.fileName, "ours.md");

      const { counts } = await kernel.must<Assignment>(instructor.token, "assignments.getAssignment", {
        assignmentId: assignment.assignmentId,
      });
      assert.deepEqual(counts, { expected: 1, submitted: 1, late: 0, toGrade: 1, toRelease: 0, missing: 0 });
      await courses("setGroupOfPerson", { groupSetId, groupId: null, personId: student.id });
      assert.equal(
        (await ada.mine()).submission?.submissionId,
        submissionId,
        "it still counts for who has left",
      );
      assert.match(await ada.code("submitDraft", { version: 0 }), /^no_group/);
    },
  );

  onSqlite().test(
    "who joins a group after its work was graded is told that it doesn't count for them",
    async () => {
      const { test: kernel, people, course } = built();
      const { instructor, student, classmate } = people;
      const courses = <Output>(name: string, input: object) =>
        kernel.must<Output>(instructor.token, `courses.${name}`, { ...input });
      const { groupSetId } = await courses<{ groupSetId: string }>("createGroupSet", {
        ...{ courseId: course.courseId, name: "Tables", groupCount: 1 },
      });
      const { items } = await courses<{ items: { groupId: string }[] }>("listGroups", { groupSetId });
      const join = (personId: string) =>
        courses("setGroupOfPerson", { groupSetId, groupId: items[0]?.groupId, personId });
      const assignment = await setting(built(), { groupSetId });
      await join(student.id);
      const work = await buildSubmission(built(), assignment);
      await join(classmate.id);
      const late = deskOf(built(), assignment, "classmate");
      assert.equal((await late.mine()).terms.maySubmit, true, "submitting again counts for both");
      await buildGrade(built(), work);
      const { submission, terms } = await late.mine();
      assert.equal(submission, null);
      assert.match(terms.whyNot ?? "", /before you joined/);
      const own = await deskOf(built(), assignment).mine();
      assert.match(own.terms.whyNot ?? "", /being graded/);
    },
  );

  onSqlite().test("the grade for an earlier group's work is released once that counts again", async () => {
    const { test: kernel, people, course } = built();
    const teach = <Output>(name: string, input: object) =>
      kernel.must<Output>(people.instructor.token, name, { ...input });
    const { groupSetId } = await teach<{ groupSetId: string }>("courses.createGroupSet", {
      ...{ courseId: course.courseId, name: "Desks", groupCount: 2 },
    });
    const { items } = await teach<{ items: { groupId: string }[] }>("courses.listGroups", { groupSetId });
    const join = (personId: string, group: number) =>
      teach("courses.setGroupOfPerson", { groupSetId, groupId: items[group]?.groupId, personId });
    const assignment = await setting(built(), { groupSetId, withdrawal: "until_graded" });
    await join(people.student.id, 0);
    const first = await buildSubmission(built(), assignment);
    for (const { id } of [people.student, people.classmate]) await join(id, 1);
    await buildSubmission(built(), assignment);
    await deskOf(built(), assignment).withdraw(1);
    await join(people.student.id, 0);
    await buildSubmission(built(), assignment, { as: "classmate" });

    await buildGrade(built(), first, { points: 7 });
    await teach("assignments.releaseGrades", { assignmentId: assignment.assignmentId });
    assert.equal((await deskOf(built(), assignment).mine()).submission?.grade?.points, 7);
  });

  test("work of a group can be graded when the student who first submitted it has left", async () => {
    const { test: kernel, people, course } = built();
    const { instructor, student, classmate } = people;
    const courses = <Output>(name: string, input: object) =>
      kernel.must<Output>(instructor.token, `courses.${name}`, { ...input });
    const { groupSetId } = await courses<{ groupSetId: string }>("createGroupSet", {
      ...{ courseId: course.courseId, name: "Benches", groupCount: 1 },
    });
    const { items } = await courses<{ items: { groupId: string }[] }>("listGroups", { groupSetId });
    const join = (personId: string, groupId = items[0]?.groupId ?? null) =>
      courses("setGroupOfPerson", { groupSetId, groupId, personId });
    const assignment = await setting(built(), { groupSetId });
    await join(student.id);
    await buildSubmission(built(), assignment);
    await join(classmate.id);
    await join(student.id, null);
    const again = await buildSubmission(built(), assignment, { as: "classmate" });

    const graded = await buildGrade(built(), again, { points: 7, version: 2 });
    assert.deepEqual([graded.grade?.points, graded.studentId], [7, classmate.id]);
    const ofLeaver = { submissionId: again.submissionId, version: graded.version, attempt: 1, points: 5 };
    await kernel.must(instructor.token, "assignments.gradeSubmission", ofLeaver);
    const { counts } = await kernel.must<Assignment>(instructor.token, "assignments.getAssignment", {
      assignmentId: assignment.assignmentId,
    });
    assert.equal(counts?.toGrade, 0);
  });
});
