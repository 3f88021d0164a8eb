/** Copying a course: what is included, when it appears, and its dates. Also how a course in the trash ends. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { coursePartFor } from "#kernel/declare/course-life.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { blobGraceMs } from "#kernel/files/blob-holds.ts";
import { assignmentsSlice } from "../../assignments/slice.ts";
import { forumSlice } from "../../forum/slice.ts";
import { buildMaterial } from "../../materials/fixtures.ts";
import type { Material } from "../../materials/schema.ts";
import { materialsSlice } from "../../materials/slice.ts";
import { sampleImage } from "../../slides/fixtures.ts";
import { systemSlice } from "../../system/slice.ts";
import { buildBareCourse, type Persona } from "../fixtures.ts";
import type { Course, CourseCopy, CourseHeading, CourseModule, CourseOutline } from "../schema.ts";
import type { CoursesTables } from "../tables.ts";
import { eachCourse } from "../testing.ts";

/** Fails this many times, after something has been written. */
const trouble = { times: 0 };
const troublesome: Slice = {
  name: "troublesome",
  grpcService: "TroublesomeService",
  summary: "Fails in the middle of copies.",
  operations: [],
  migrations: [],
  tables: {},
  course: {
    parts: [
      coursePartFor<CoursesTables>()({
        choice: "outline",
        read: async () => ["one"],
        idOf: () => null,
        portable: "It only exists to fail.",
        async write() {
          if (trouble.times-- > 0) throw new Error("the disk of the test is full");
        },
      }),
    ],
    purge: async () => false,
    bytes: async () => new Map(),
  },
};

const slices = [materialsSlice, assignmentsSlice, forumSlice, systemSlice, troublesome];

eachCourse("copying a course", slices, (built) => {
  const call = async <Output = JsonObject>(persona: Persona, operation: string, input: object) =>
    built().test.must<Output>(built().people[persona].token, operation, input as never);
  const code = async (persona: Persona, operation: string, input: object) => {
    const result = await built().test.call(built().people[persona].token, operation, input as never);
    return "failure" in result ? result.failure.code : "done";
  };
  const source = () => built().course.courseId;
  let term = 0;
  const copy = (extra: object = {}) =>
    call<CourseCopy>("instructor", "courses.copyCourse", {
      courseId: source(),
      code: "ASTRO-101",
      term: `Copied ${++term}`,
      ...extra,
    });
  const settled = async ({ copyId }: CourseCopy) => {
    await built().test.kernel.settle();
    return call<CourseCopy>("instructor", "courses.getCourseCopy", { copyId });
  };
  // 9:00 in Vienna, a week before daylight saving time ends.
  const dueAt = Date.parse("2026-10-19T07:00:00Z");

  test("what was chosen goes along whole, links lead into the copy, dates keep their time of day", async () => {
    const teach = <Output>(operation: string, input: object) => call<Output>("instructor", operation, input);
    const { headingId } = await teach<CourseHeading>("courses.createHeading", {
      courseId: source(),
      title: "Near",
    });
    await teach<CourseModule>("courses.createModule", { courseId: source(), headingId, title: "Moon" });
    const material = await buildMaterial(built(), { published: true });
    await teach("assignments.createAssignment", {
      courseId: source(),
      title: "Measure",
      instructions: `Read /courses/${source()}/materials/${material.materialId} first.`,
      pointsMax: 10,
      dueAt,
      published: true,
    });
    await teach("courses.postAnnouncement", { courseId: source(), title: "Hello" });

    const preview = await call<{
      shiftDays: number;
      counts: { choice: string; items: number }[];
      dates: { at: number; newAt: number }[];
    }>("instructor", "courses.previewCourseCopy", { courseId: source(), shiftDays: 20 });
    assert.equal(preview.shiftDays, 21);
    const counted = preview.counts.map(({ choice, items }) => `${choice} ${items}`);
    assert.deepEqual(counted, ["outline 2", "materials 1", "assignments 1", "discussions 0"]);
    const newDue = Date.parse("2026-11-09T08:00:00Z");
    assert.deepEqual(preview.dates, [{ title: "Measure", field: "due_at", at: dueAt, newAt: newDue }]);

    const begun = await copy({ shiftDays: 20, title: "Anew" });
    const newId = begun.course?.courseId ?? "";
    assert.equal(begun.state, "waiting");
    assert.equal(await code("instructor", "courses.getCourse", { courseId: newId }), "not_found");
    assert.equal(await code("admin", "courses.getCourse", { courseId: newId }), "not_found");

    const done = await settled(begun);
    assert.deepEqual([done.state, done.done, done.total], ["done", 5, 5]);
    const course = await call<Course>("instructor", "courses.getCourse", { courseId: newId });
    assert.deepEqual([course.state, course.title, course.myRole], ["draft", "Anew", "instructor"]);
    assert.notEqual(course.joinCode, built().course.joinCode);
    assert.equal(await code("student", "courses.getCourse", { courseId: newId }), "not_found");

    const outline = await teach<CourseOutline>("courses.getOutline", { courseId: newId });
    assert.equal(outline.headings[0]?.title, "Near");
    assert.equal(outline.headings[0]?.modules[0]?.title, "Moon");
    const contents = await teach<{ items: Material[] }>("materials.getCourseContents", { courseId: newId });
    assert.equal(contents.items.length, 1);
    const newMaterial = contents.items[0]?.materialId ?? "";
    assert.notEqual(newMaterial, material.materialId);
    const { items } = await teach<{ items: { title: string; dueAt: number; assignmentId: string }[] }>(
      "assignments.listAssignments",
      { courseId: newId },
    );
    assert.deepEqual([items.length, items[0]?.dueAt], [1, newDue]);
    const assignment = await teach<{ instructions: string }>("assignments.getAssignment", {
      assignmentId: items[0]?.assignmentId,
    });
    assert.equal(assignment.instructions, `Read /courses/${newId}/materials/${newMaterial} first.`);
    const posted = await teach<{ items: unknown[] }>("courses.listAnnouncements", { courseId: newId });
    assert.equal(posted.items.length, 0, "announcements stay unless they are chosen");
    const people = await teach<{ items: unknown[] }>("courses.listEnrollments", { courseId: newId });
    assert.equal(people.items.length, 1);

    // Both share the file, so it stays when the original is removed.
    await teach("materials.removeMaterial", { materialId: material.materialId });
    built().test.clock.advance(blobGraceMs + dayMs);
    await built().test.kernel.settle();
    assert.equal(
      await code("instructor", "materials.getCourseMaterial", { materialId: newMaterial }),
      "done",
    );
  });

  test("an image in instructions is copied with them, and is only for the members of its course", async () => {
    const { test: school, people } = built();
    const { courseId } = await buildBareCourse(school, people.instructor, { code: "IMAGES-1" });
    const uploadId = await school.upload(
      `person:${people.instructor.id}`,
      "key.png",
      readFileSync(sampleImage),
    );
    const { imageId } = await call<{ imageId: string }>("instructor", "courses.addCourseImage", {
      courseId,
      uploadId,
    });
    const instructions = `![Orion](image:course/${imageId})`;
    await call("instructor", "assignments.createAssignment", {
      courseId,
      title: "Look",
      instructions,
      pointsMax: 1,
    });
    assert.equal(await code("student", "courses.getCourseImage", { imageId }), "not_found");

    const { course } = await settled(await copy({ courseId }));
    const { items } = await call<{ items: { assignmentId: string }[] }>(
      "instructor",
      "assignments.listAssignments",
      { courseId: course?.courseId },
    );
    const copied = await call<{ instructions: string }>("instructor", "assignments.getAssignment", {
      assignmentId: items[0]?.assignmentId,
    });
    const copiedId = /course\/(.+)\)/.exec(copied.instructions)?.[1];
    assert.notEqual(copiedId, imageId);
    const file = await call<{ fileName: string }>("instructor", "courses.getCourseImage", {
      imageId: copiedId,
    });
    assert.equal(file.fileName, "image.png");
  });

  test("nothing opens to more people in a copy than in the course, and what changes is said", async () => {
    const teach = <Output>(operation: string, input: object) => call<Output>("instructor", operation, input);
    const { courseId } = await buildBareCourse(built().test, built().people.instructor, { code: "GROUPS-1" });
    const { groupSetId } = await teach<{ groupSetId: string }>("courses.createGroupSet", {
      courseId,
      name: "Lab groups",
      groupCount: 2,
    });
    const groups = await teach<{ items: { groupId: string; name: string }[] }>("courses.listGroups", {
      groupSetId,
    });
    const { assignmentId } = await teach<{ assignmentId: string }>("assignments.createAssignment", {
      ...{ courseId, title: "Lab report", pointsMax: 10, groupSetId, published: true },
    });
    const { moduleId } = await teach<CourseModule>("courses.createModule", {
      courseId,
      title: "Solutions",
      published: false,
    });
    const page = (title: string, extra: object = {}) =>
      teach<Material>("materials.createPage", {
        courseId,
        title,
        text: "Secret.",
        published: true,
        ...extra,
      });
    const forOne = await page("For group one");
    const groupIds = [groups.items[0]?.groupId];
    await teach("materials.setMaterialRelease", { materialId: forOne.materialId, version: 1, groupIds });
    const after = await page("After the report");
    await built().test.kernel.settle();
    await teach("materials.setMaterialRelease", {
      ...{ materialId: after.materialId, version: 1 },
      after: [{ kind: "assignment", id: assignmentId }],
    });
    await page("In a hidden module", { moduleId });

    const whole = await teach<{ notes: unknown[] }>("courses.previewCourseCopy", { courseId });
    assert.deepEqual(whole.notes, [{ kind: "groups_empty", title: "Lab groups" }]);
    const copied = await settled(await copy({ courseId, code: "GROUPS-2" }));
    assert.deepEqual(copied.notes, whole.notes);
    const newId = copied.course?.courseId ?? "";
    const sets = await teach<{ items: { groupSetId: string; groupCount: number; memberCount: number }[] }>(
      "courses.listGroupSets",
      { courseId: newId },
    );
    const [set] = sets.items;
    assert.deepEqual([sets.items.length, set?.groupCount, set?.memberCount], [1, 2, 0]);
    const { items } = await teach<{ items: { groupSetId: string }[] }>("assignments.listAssignments", {
      courseId: newId,
    });
    assert.equal(items[0]?.groupSetId, set?.groupSetId);
    assert.notEqual(set?.groupSetId, groupSetId);

    const choices = ["materials"];
    const parts = await teach<{ notes: unknown[] }>("courses.previewCourseCopy", { courseId, choices });
    assert.deepEqual(parts.notes, [
      { kind: "groups_empty", title: "Lab groups" },
      { kind: "unpublished", title: "In a hidden module" },
      { kind: "prerequisite_dropped", title: "After the report" },
    ]);
    const some = await settled(await copy({ courseId, code: "GROUPS-3", choices }));
    const someId = some.course?.courseId ?? "";
    await teach("courses.publishCourse", { courseId: someId });
    const { student } = built().people;
    await teach("courses.enrollPerson", { courseId: someId, email: student.email, role: "student" });
    const contents = await call<{ items: Material[] }>("student", "materials.getCourseContents", {
      courseId: someId,
    });
    assert.deepEqual(
      contents.items.map(({ title, locks }) => [title, locks.length]),
      [["For group one", 1]],
    );
  });

  test("an attempt that breaks off leaves nothing twice, and one that cannot end leaves nothing", async () => {
    trouble.times = 1;
    const begun = await copy();
    await settled(begun);
    built().test.clock.advance(dayMs / 2);
    const done = await settled(begun);
    assert.equal(done.state, "done");
    const courseId = done.course?.courseId ?? "";
    const outline = await call<CourseOutline>("instructor", "courses.getOutline", { courseId });
    assert.equal(outline.headings.length, 1);

    trouble.times = 10;
    const failing = await copy();
    for (let attempt = 0; attempt < 4; attempt++) {
      await settled(failing);
      built().test.clock.advance(dayMs / 8);
    }
    trouble.times = 0;
    const failed = await settled(failing);
    assert.deepEqual([failed.state, failed.course], ["failed", null]);
    const { value: rows } = await built().test.kernel.store.read((database) =>
      tablesOf<CoursesTables>(database)
        .selectFrom("course_headings")
        .select("id")
        .where("course_id", "=", failing.course?.courseId ?? "")
        .execute(),
    );
    assert.deepEqual(rows, []);
    // The code is available again.
    const again = await copy({ term: failing.course?.term });
    assert.equal((await settled(again)).state, "done");
  });

  onSqlite().test("a copy whose job is canceled ends, frees its code and stays ended", async () => {
    trouble.times = 1;
    const begun = await copy();
    const jobId = (await settled(begun)).job?.id ?? "";
    await call("admin", "system.cancelJob", { jobId });
    const again = await copy({ term: begun.course?.term });
    await call("admin", "system.retryJob", { jobId });
    const { state, job, course, reason } = await settled(begun);
    assert.deepEqual([state, job, course], ["failed", null, null]);
    assert.match(reason ?? "", /An admin stopped/);
    assert.equal((await settled(again)).state, "done");
  });

  test("who may copy, and what is refused", async () => {
    const input = { courseId: source(), code: "ASTRO-101", term: "Nowhere" };
    assert.equal(await code("assistant", "courses.copyCourse", input), "forbidden");
    assert.equal(await code("otherInstructor", "courses.copyCourse", input), "not_found");
    assert.equal(
      await code("instructor", "courses.copyCourse", { ...input, term: built().course.term }),
      "course_code_taken",
    );
    const { copyId } = await copy({ choices: [] });
    assert.equal(await code("otherInstructor", "courses.getCourseCopy", { copyId }), "not_found");
    assert.equal(await code("admin", "courses.getCourseCopy", { copyId }), "done");
  });

  test("after 30 days in the trash nothing of a course is left, and its files are let go", async () => {
    const { course } = await settled(await copy());
    const courseId = course?.courseId ?? "";
    await call("instructor", "courses.trashCourse", { courseId });
    built().test.clock.advance(29 * dayMs);
    await built().test.kernel.settle();
    assert.equal(await code("instructor", "courses.restoreCourse", { courseId }), "done");
    await call("instructor", "courses.trashCourse", { courseId });
    built().test.clock.advance(31 * dayMs);
    await built().test.kernel.settle();
    assert.equal(await code("instructor", "courses.restoreCourse", { courseId }), "not_found");
    const left = await built().test.kernel.store.read(async (database) => {
      const found: string[] = [];
      for (const table of [
        "courses",
        "enrollments",
        "course_headings",
        "course_modules",
        "materials",
        "assignments",
      ]) {
        const column = table === "courses" ? "id" : "course_id";
        const row = await tablesOf<Record<string, Record<string, string>>>(database)
          .selectFrom(table)
          .select(column)
          .where(column, "=", courseId)
          .executeTakeFirst();
        if (row !== undefined) found.push(table);
      }
      return found;
    });
    assert.deepEqual(left.value, []);
    const events = await built().test.events();
    assert(events.some(({ type, data }) => type === "course.deleted" && data.courseId === courseId));
  });
});
