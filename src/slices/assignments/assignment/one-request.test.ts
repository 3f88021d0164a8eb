/** Saving and publishing happen together, or not at all. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import { eachCourse } from "../../courses/testing.ts";
import { sendFile } from "../../materials/fixtures.ts";
import { materialsSlice } from "../../materials/slice.ts";
import { assignmentsSlice } from "../slice.ts";

const levels = [
  { title: "Good", points: 8 },
  { title: "Missing", points: 0 },
];
const rubric = { version: 0, takesPoints: true, criteria: [{ title: "Method", levels }] };
const published = { state: "published", pointsMax: 8 };

eachCourse("publishing in one request", [materialsSlice, assignmentsSlice], (built) => {
  const teach = (name: string, input: JsonObject) =>
    built().test.must<Record<"assignmentId" | "attachmentId" | "moduleId" | "items", string>>(
      built().people.instructor.token,
      name,
      input,
    );
  const course = () => ({ courseId: built().course.courseId });
  const create = (more: JsonObject) =>
    teach("assignments.createAssignment", { ...course(), title: "Lab", pointsMax: 10, ...more });

  test("a new assignment gets its rubric and module, or isn't created", async () => {
    await assert.rejects(create({ rubric, published: true, moduleId: "gone" }), /module/);
    assert.deepEqual((await teach("assignments.listAssignments", course())).items, []);
    const { moduleId } = await teach("courses.createModule", { ...course(), title: "Week 1" });
    assert.partialDeepStrictEqual(await create({ rubric, published: true, moduleId }), published);
    assert.partialDeepStrictEqual(await teach("materials.listPlacedAssignments", course()), {
      items: [{ moduleId }],
    });
  });

  async function addFile() {
    const uploadId = await sendFile(built(), built().people.instructor, "sheet.md", Buffer.from("# Sheet"));
    return (await teach("assignments.addUnsentAttachment", { ...course(), uploadId })).attachmentId;
  }

  test("a new assignment gets all its files, or isn't created", async () => {
    const before = await teach("assignments.listAssignments", course());
    const attachmentId = await addFile();
    await assert.rejects(teach("assignments.downloadAssignmentAttachment", { attachmentId }), /exist/);
    await assert.rejects(create({ attachmentIds: [attachmentId, "gone"] }), /add them again/);
    assert.deepEqual(await teach("assignments.listAssignments", course()), before);
    const { assignmentId } = await create({ attachmentIds: [attachmentId], published: true });
    await assert.rejects(create({ attachmentIds: [attachmentId] }), /add them again/);
    const forgotten = await addFile();
    built().test.clock.advance(2 * dayMs);
    await built().test.kernel.settle();
    await assert.rejects(create({ attachmentIds: [forgotten] }), /add them again/);
    assert.partialDeepStrictEqual(await teach("assignments.getAssignment", { assignmentId }), {
      state: "published",
      attachments: [{ attachmentId }],
    });
  });

  test("a draft is published with its new rubric", async () => {
    const { assignmentId } = await create({});
    const change = { assignmentId, version: 1, rubric, published: true };
    assert.partialDeepStrictEqual(await teach("assignments.updateAssignment", change), published);
  });
});
