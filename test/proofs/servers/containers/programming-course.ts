/** A course in the demo school, in which a student submits programs. */
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import type { DemoCaller } from "#app/demo/demo-caller.ts";
import { people } from "#app/demo/school.ts";
import type { JsonObject } from "#base/json.ts";
import type { ProgrammingLanguage } from "#engines/sandbox/port.ts";
import { eventually } from "../school.ts";

export const [admin, teacher] = [people.rowan.email, people.ines.email];
const student = people.mira.email;
const sum = { name: "1 + 2", input: "1 2", expected: "3" };

export type Course = Awaited<ReturnType<typeof openCourse>>;

export async function openCourse(school: DemoCaller) {
  for (const email of [admin, teacher, student]) await school.signIn(email);
  const call = <Name extends OperationName>(who: string, name: Name, input: InputOf<Name>) =>
    school.call<OutputOf<Name>>(who, name, input as JsonObject);
  const { courseId } = await call(teacher, "courses.createCourse", {
    code: "CS-1",
    title: "Programming",
    term: "Spring",
    timeZone: "UTC",
  });
  const enroll = (email: string) =>
    call(teacher, "courses.enrollPerson", { courseId, email, role: "student" });
  await enroll(student);
  await call(teacher, "courses.publishCourse", { courseId });
  const submit = async (who: string, assignmentId: string, name: string, content: string | Buffer) =>
    call(who, "assignments.submitAssignment", {
      assignmentId,
      uploadId: await school.upload(who, name, content),
    });
  const finished = (submissionId: string) =>
    eventually(async () => {
      const { run } = await call(teacher, "autograders.getTestResults", { submissionId });
      return run?.state === "done" ? run : undefined;
    }, 900_000);
  return {
    school,
    call,
    enroll,
    submit,
    async assign(language: ProgrammingLanguage, dueAt: number | null = null) {
      const { assignmentId } = await call(teacher, "assignments.createAssignment", {
        courseId,
        title: language,
        pointsMax: 2,
        published: true,
        dueAt,
      });
      await call(teacher, "autograders.setTests", {
        assignmentId,
        version: 0,
        program: { language, tests: [sum] },
        seconds: 3,
        mebibytes: 256,
      });
      return assignmentId;
    },
    /** From the upload to the results, to a quarter of a second. */
    async test(assignmentId: string, name: string, content: string | Buffer) {
      const began = performance.now();
      const run = await finished((await submit(student, assignmentId, name, content)).submissionId);
      return { ...run, seconds: ((performance.now() - began) / 1_000).toFixed(1) };
    },
  };
}
