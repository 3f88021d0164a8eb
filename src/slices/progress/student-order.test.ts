/** People paste columns of grades from one list into another, so all lists of students have the same order. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { consentSlice } from "#slices/consent/slice.ts";
import type { Assignment } from "../assignments/schema.ts";
import { assignmentsSlice } from "../assignments/slice.ts";
import { eachCourse } from "../courses/testing.ts";
import { forumSlice } from "../forum/slice.ts";
import { gradesSlice } from "../grades/slice.ts";
import { buildPerson } from "../identity/fixtures.ts";
import { buildMaterial } from "../materials/fixtures.ts";
import { materialsSlice } from "../materials/slice.ts";
import { observersSlice } from "../observers/slice.ts";
import { predictionsSlice } from "../predictions/slice.ts";
import { progressSlice } from "./slice.ts";

const slices = [
  consentSlice,
  observersSlice,
  materialsSlice,
  assignmentsSlice,
  forumSlice,
  gradesSlice,
  predictionsSlice,
  progressSlice,
];

/** As they join. Two people have the same name. */
const joining = ["Zoë Anders", "Adam Young", "Émile Roux", "Øystein Moe", "eva Lang", "Adam Young"];

eachCourse("the order of students", slices, (built) => {
  test("every list has the students by name, across pages too", async () => {
    const { test: kernel, people, course } = built();
    const { token } = people.instructor;
    const { courseId } = course;
    const random = seededRandom(4);
    for (const [at, name] of joining.entries()) {
      const email = `joined-${at}@lindenhof.example`;
      await buildPerson(kernel, { name, email, roles: ["student"] }, random);
      await kernel.must(token, "courses.enrollPerson", { courseId, email, role: "student" });
    }
    const must = <Output>(name: string, input: JsonObject) => kernel.must<Output>(token, name, input);
    const { assignmentId } = await must<Assignment>("assignments.createAssignment", {
      ...{ courseId, title: "Essay", pointsMax: 10, published: true },
    });
    const { announcementId } = await must<{ announcementId: string }>("courses.postAnnouncement", {
      ...{ courseId, title: "Hello" },
    });
    const { groupSetId } = await must<{ groupSetId: string }>("courses.createGroupSet", {
      ...{ courseId, name: "Labs", groupCount: 1 },
    });
    const { materialId } = await buildMaterial(built());

    async function listed(name: string, input: JsonObject): Promise<string[]> {
      const ids: string[] = [];
      let cursor: string | null = null;
      do {
        const page: { items: object[]; nextCursor: string | null } = await must(name, {
          ...{ ...input, limit: 3 },
          ...(cursor === null ? {} : { cursor }),
        });
        ids.push(...page.items.map(idOf));
        cursor = page.nextCursor;
      } while (cursor !== null);
      return ids;
    }

    const inGradebook = await listed("grades.listGradebookRows", { courseId });
    const { text } = await must<{ text: string }>("grades.exportGradebook", { courseId });
    const enrolled = await must<{ items: { email: string }[] }>("courses.listEnrollments", { courseId });
    const emails = new Map(enrolled.items.map((item) => [idOf(item), item.email]));
    const places = inGradebook.map((id) => text.indexOf(`,${emails.get(id)},`));
    assert.deepEqual(
      places.toSorted((one, other) => one - other),
      places,
      "the export",
    );
    assert(!places.includes(-1));
    const lists = {
      "assignments.listSubmissions": { assignmentId },
      "courses.listAnnouncementReaders": { announcementId },
      "courses.listEnrollments": { courseId, role: "student", order: "name" },
      "courses.listPeopleWithoutGroup": { groupSetId },
      "materials.listReaders": { materialId },
      "materials.listStudentReading": { courseId },
      "progress.listStudentProgress": { courseId, sort: "name" },
    };
    for (const [name, input] of Object.entries(lists))
      assert.deepEqual(await listed(name, input), inGradebook, name);

    const names = new Map<string, string>();
    const rows = await must<{ items: { student: { personId: string; name: string } }[] }>(
      "grades.listGradebookRows",
      { courseId },
    );
    for (const { student } of rows.items) names.set(student.personId, student.name);
    assert.deepEqual(
      inGradebook.map((id) => names.get(id) ?? "").filter((name) => joining.includes(name)),
      ["Adam Young", "Adam Young", "Émile Roux", "eva Lang", "Øystein Moe", "Zoë Anders"],
    );
  });
});

/** The student's id, wherever this list has it. */
function idOf(item: object): string {
  const { personId, studentId, student, person } = item as {
    readonly [key in "personId" | "studentId"]?: string;
  } & { readonly [key in "student" | "person"]?: { readonly personId: string } };
  return personId ?? studentId ?? student?.personId ?? person?.personId ?? "";
}
