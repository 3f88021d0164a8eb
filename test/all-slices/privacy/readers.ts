/** The ways to read about the student of a course from `eachCourse`. Each gives its answer as text. */
import type { JsonObject } from "#base/json.ts";
import { tokenOf } from "#kernel/testing.ts";
import type { BuiltCourse, Persona } from "#slices/courses/fixtures.ts";

/** Calls as a person, in the instructor's view as the student, and for the student's export. */
export function readersIn(built: () => BuiltCourse) {
  const call = async (token: string, name: string, input: JsonObject) =>
    JSON.stringify(await built().test.must(token, name, input));
  const ask = (who: Persona, name: string, input: JsonObject) => call(built().people[who].token, name, input);
  function inView(name: string, input: JsonObject) {
    const { people, course } = built();
    const view = { viewerId: people.instructor.id, courseId: course.courseId };
    const student = {
      kind: "person",
      personId: people.student.id,
      sessionId: "view",
      scope: "student",
    } as const;
    return call(tokenOf({ ...student, roles: ["student"], view }), name, input);
  }
  async function exportBy(who: Persona) {
    const { exportId } = JSON.parse(
      await ask(who, "identity.exportPerson", { personId: built().people.student.id }),
    );
    return ask(who, "identity.getPersonExport", { exportId });
  }
  return { ask, inView, exportBy };
}
