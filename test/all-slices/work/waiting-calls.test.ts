/** A student can make their own call wait. What they send in the meantime must not get that call's earlier time. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { minuteMs } from "#base/time-units.ts";
import { codeOf, openTestKernel } from "#kernel/testing.ts";
import { buildCourse } from "#slices/courses/fixtures.ts";

test("work that arrives after closing isn't submitted by a call from before", async (t) => {
  const { test: school, people, course } = await buildCourse(await openTestKernel({ slices }));
  t.after(() => school.close());
  const sentAt = school.clock.now();
  const { assignmentId } = await school.must<{ assignmentId: string }>(
    people.instructor.token,
    "assignments.createAssignment",
    {
      courseId: course.courseId,
      title: "Essay",
      pointsMax: 10,
      published: true,
      acceptsText: true,
      dueAt: sentAt + minuteMs,
      untilAt: sentAt + minuteMs,
    },
  );
  const { token, id } = people.student;
  school.clock.advance(2 * minuteMs);
  const uploadId = await school.upload(`person:${id}`, "essay.txt", Buffer.from("Copied"));
  const { version } = await school.must<{ version: number }>(token, "assignments.saveDraft", {
    assignmentId,
    version: 0,
    text: "Copied",
  });

  /** The clock is early until the call looks for its file. */
  async function sentEarlier(name: string, input: JsonObject) {
    const early = t.mock.method(school.clock, "now", () => sentAt);
    const { blobs } = school.kernel.services;
    const lookUp = blobs.upload.bind(blobs);
    t.mock.method(blobs, "upload", (each: string) => {
      early.mock.restore();
      return lookUp(each);
    });
    return codeOf(await school.call(token, name, { assignmentId, ...input }).finally(() => t.mock.reset()));
  }
  assert.equal(await sentEarlier("assignments.submitAssignment", { uploadId }), "closed");
  assert.equal(await sentEarlier("assignments.submitDraft", { version }), "closed");
});
