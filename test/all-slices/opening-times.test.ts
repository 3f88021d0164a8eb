/** Open pages hear when a date has come, although nothing was saved. */
import { EventEmitter, once } from "node:events";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { assignmentsSlice } from "#slices/assignments/slice.ts";
import { setting } from "#slices/assignments/testing.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { buildMaterial } from "#slices/materials/fixtures.ts";
import { materialsSlice } from "#slices/materials/slice.ts";

eachCourse(
  "opening times",
  [assignmentsSlice, materialsSlice],
  (built) => {
    test("a student's reads change as soon as an assignment or a material opens, and when it closes", async (t) => {
      const { test: school, people, course } = built();
      const { courseId } = course;
      const availableFrom = school.clock.now() + 10_000;
      const { assignmentId } = await setting(built(), { availableFrom });
      const { materialId, version } = await buildMaterial(built(), { published: true });
      await school.must(people.instructor.token, "materials.setMaterialRelease", {
        materialId,
        version,
        availableFrom,
        availableUntil: availableFrom + 10_000,
      });
      const reads: Record<string, JsonObject> = {
        "assignments.getAssignment": { assignmentId },
        "assignments.getMySubmission": { assignmentId },
        "assignments.listAssignments": { courseId },
        "materials.getMaterial": { materialId },
        "materials.getCourseContents": { courseId },
      };
      const { live } = school.kernel;
      const heard = new EventEmitter();
      const caller = await live.admit(
        people.student.token,
        { transport: "http", address: null, agent: null },
        null,
      );
      function send(json: string): void {
        const { type, id = "" } = JSON.parse(json);
        heard.emit(type + id);
      }
      const hears = (what: string) => once(heard, what, { signal: AbortSignal.timeout(10_000) });
      const page = live.connect(caller, { send, close() {} });
      t.after(() => page.closed());

      const watch = Object.entries(reads).map(([read, input]) => ({ id: read, read, input, digest: "none" }));
      page.receive({ watch, sync: 1 });
      await hears("synced");
      school.clock.advance(10_000);
      await Promise.all(watch.map(({ id }) => hears(`changed${id}`)));
      school.clock.advance(10_000);
      const closing = watch.filter(({ id }) => id.startsWith("materials."));
      await Promise.all(closing.map(({ id }) => hears(`changed${id}`)));
    });
  },
  { isLong: true },
);
