/** For tests of an updated school: its instructor accepts the corrections of every course. */
import assert from "node:assert/strict";
import type { OperationName, OutputOf } from "#app/client-types.ts";
import type { OpenSchool } from "./kept-school.ts";
import type { KeptTerm } from "./term/kept-term.ts";

/** Fails unless the totals are then the ones that were shown. Returns the reasons that each course had, by its code. */
export async function acceptCorrections(school: Pick<OpenSchool, "call">, kept: KeptTerm) {
  const found: Record<string, string[]> = {};
  for (const { code, courseId } of kept.courses) {
    const call = <Name extends OperationName>(name: Name) =>
      school.call<OutputOf<Name>>(kept.people.grace?.token ?? "", name, { courseId });
    const totals = async () =>
      new Map(
        (await call("grades.listGradebookRows")).items.map((row) => [
          row.student.personId,
          row.total.percent,
        ]),
      );
    const [{ students }, expected] = [await call("grades.listCorrections"), await totals()];
    found[code] = [...new Set(students.flatMap(({ reasons }) => reasons))].sort();
    if (students.length === 0) continue;
    for (const { student, before, after } of students) {
      assert.equal(expected.get(student.personId), before);
      expected.set(student.personId, after);
    }
    await call("grades.acceptCorrections");
    assert.deepEqual(await totals(), expected, code);
    assert.deepEqual(await call("grades.listCorrections"), {
      uncategorized: [],
      studentCount: 0,
      students: [],
    });
  }
  return found;
}
