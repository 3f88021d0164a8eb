/** Calls can wait. That must neither make work earlier than it was, nor make anyone late or keep them out. */

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { hourMs, minuteMs } from "#base/time-units.ts";
import { codeOf, openTestKernel } from "#kernel/testing.ts";
import { type BuiltCourse, buildCourse } from "#slices/courses/fixtures.ts";

let built: BuiltCourse;

before(async () => {
  built = await buildCourse(await openTestKernel({ slices }));
});
after(() => built.test.close());

const upload = (name: string, text: string) =>
  built.test.upload(`person:${built.people.student.id}`, name, Buffer.from(text));

async function dueIn(ms: number) {
  const { test: school, people, course } = built;
  const input = {
    courseId: course.courseId,
    title: "Essay",
    pointsMax: 10,
    published: true,
    acceptsText: true,
    dueAt: school.clock.now() + ms,
  };
  const { assignmentId } = await school.must<{ assignmentId: string }>(
    people.instructor.token,
    "assignments.createAssignment",
    input,
  );
  return { assignmentId };
}

test("work that arrives after the due date is late, even if the call that submits it came before", async (t) => {
  const { clock, kernel, must } = built.test;
  const { token } = built.people.student;
  const [essay, sentAt] = [await dueIn(minuteMs), clock.now()];
  clock.advance(2 * minuteMs);
  const uploadId = await upload("essay.txt", "Copied");
  const { version } = await must<{ version: number }>(token, "assignments.saveDraft", {
    ...essay,
    version: 0,
    text: "Copied",
  });

  /** The clock is early until the call looks for its file. */
  function sentEarlier(name: string, input: JsonObject) {
    const early = t.mock.method(clock, "now", () => sentAt);
    const { blobs } = kernel.services;
    const lookUp = blobs.upload.bind(blobs);
    t.mock.method(blobs, "upload", (id: string) => {
      early.mock.restore();
      return lookUp(id);
    });
    return must(token, name, { ...essay, ...input }).finally(() => t.mock.reset());
  }
  assert.partialDeepStrictEqual(await sentEarlier("assignments.submitDraft", { version }), { late: true });
  assert.partialDeepStrictEqual(await sentEarlier("assignments.submitAssignment", { uploadId }), {
    late: true,
  });
});

test("just before a deadline, a PDF is taken without waiting for its check", async () => {
  for (const ms of [minuteMs, hourMs]) {
    const input = { ...(await dueIn(ms)), uploadId: await upload("essay.pdf", "%PDF-1.4 and no more") };
    const result = await built.test.call(built.people.student.token, "assignments.addDraftFile", input);
    assert.equal(codeOf(result) === "done", ms === minuteMs);
  }
});
