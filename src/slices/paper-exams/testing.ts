/** What the tests of paper exams share. */
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import type { JsonObject } from "#base/json.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import type { eachCourse } from "#slices/courses/testing.ts";
import { buildPaperExam } from "./fixtures.ts";

type Name<Full = OperationName> = Full extends `paper-exams.${infer Short}` ? Short : never;

/** Calls as the people of a course from `eachCourse`. */
export function examCalls(built: Parameters<Parameters<typeof eachCourse>[2]>[0]) {
  const courseId = () => built().course.courseId;
  const idOf = (who: Persona) => built().people[who].id;
  const send = <Short extends Name>(as: Persona, name: Short, input: InputOf<`paper-exams.${Short}`>) =>
    built().test.must<OutputOf<`paper-exams.${Short}`>>(
      built().people[as].token,
      `paper-exams.${name}`,
      input as JsonObject,
    );
  async function settle() {
    for (let round = 0; round < 4; round++) await built().test.kernel.settle();
  }
  const build = (input: JsonObject = {}) =>
    buildPaperExam(built().test, built().people.instructor.token, { courseId: courseId(), ...input });
  const pointsOf = async (who: Persona, examId: string) =>
    (await send(who, "getMyPaper", { examId })).paper?.points;
  const refusedWith = (code: string) => (error: Error) =>
    JSON.stringify([error.message, String(error.cause)]).includes(code);

  return { courseId, idOf, send, settle, build, pointsOf, refusedWith };
}
