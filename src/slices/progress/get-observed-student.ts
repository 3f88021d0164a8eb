import { z } from "zod";
import { personOf } from "#kernel/declare/policy.ts";
import { peopleByIds, timeZonesOf } from "#slices/identity/api.ts";
import { observesStudent } from "#slices/observers/api.ts";
import { observedNow } from "./observed.ts";
import { ObservedStudentNow, studentIdField } from "./schema.ts";
import { operation } from "./tables.ts";

/** Returns what is due and new for an observed student in their courses. */
export const getObservedStudent = operation({
  name: "progress.getObservedStudent",
  summary: "Returns how a student you observe is doing: courses, due dates, late work and new grades.",
  kind: "read",
  input: z.strictObject({ studentId: studentIdField }),
  output: ObservedStudentNow,
  policy: observesStudent,
  async handle({ input: { studentId }, actor, db, now, slices }) {
    const observer = personOf(actor);
    const timeZone = (await timeZonesOf(db, [observer.personId])).get(observer.personId) ?? "UTC";
    const people = await peopleByIds(db, [studentId]);
    const found = await observedNow({ db, slices }, observer, { studentId, now, timeZone });
    return {
      student: { personId: studentId, name: people.get(studentId)?.name ?? "" },
      timeZone,
      courses: found.courses.map(({ courseId, code, title, isArchived }) => ({
        ...{ courseId, code, title, isArchived },
      })),
      due: [...found.due],
      newGrades: [...found.newGrades],
    };
  },
});
