/**
 * Who may see whose progress: students their own, instructors that of everyone in their course, observers their
 * students'.
 */
import { anyOf, type Policy } from "#kernel/declare/policy.ts";
import { coursePolicy, decideResults, isCourseStaff } from "#slices/courses/api.ts";
import { observesStudentInCourse } from "#slices/observers/api.ts";

export const seesEverybodysProgress = isCourseStaff;

interface ProgressInput {
  readonly courseId: string;
  readonly studentId?: string | undefined;
}

const studiesOrTeaches = coursePolicy<ProgressInput>(
  "is a student of the course, for their own progress; teaches it, for everyone's",
  ({ access }, { actor, input: { studentId } }) => {
    const isOwn = actor.kind === "person" && (studentId ?? actor.personId) === actor.personId;
    return decideResults(access, "progress", { isOwn, studentId });
  },
);

/** The student, staff and the student's observers. Everyone else gets the same refusal as an observer who isn't linked to the student. */
export const seesProgress: Policy<ProgressInput> = anyOf(observesStudentInCourse, studiesOrTeaches);
