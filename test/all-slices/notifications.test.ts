/** No kind of notification goes to someone who can't open what it's about. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { notification } from "#slices/courses/api.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import { newsOf } from "#slices/notices/kinds.ts";
import { whoToTell } from "#slices/notices/recipients.ts";
import { buildMatrixSchool } from "./matrix-school.ts";

test("every kind reaches the people who teach a draft course, and no one else", async (t) => {
  const kernel = await openTestKernel({ slices, authenticator: createAuthenticator });
  t.after(() => kernel.close());
  const school = await buildMatrixSchool(kernel);
  const inputs = Object.values(school.inputs).map((input) => input());
  /** The first thing of this kind that an input of the matrix names. */
  function idOf(kind: string): string {
    const field = `${kind.split("_").at(-1)}Id`;
    return String(present(inputs.find((input) => field in input)?.[field], `an input with ${field}`));
  }
  const names = new Map(Object.entries(school.people).map(([name, { id }]) => [id, name]));
  await school.setCourseState("courses.unpublishCourse");

  for (const { kind, about } of notification.of(slices)) {
    const news = newsOf(kind, { courseId: idOf("course"), id: idOf(about.kind), oncePer: "test" });
    const { value: told } = await kernel.kernel.store.read((database) =>
      whoToTell({ database, slices, now: kernel.clock.now() }, news, [...names.keys()]),
    );
    // The teacher created the course, so no one added them.
    const staff = ["assistant", "double", ...(kind === "enrolment_started" ? [] : ["teacher"])];
    assert.deepEqual(told.map((id) => names.get(id)).sort(), staff, kind);
  }
});
