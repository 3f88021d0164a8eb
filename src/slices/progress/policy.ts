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

/** Everyone else gets the same refusal as without a link. */
export const seesProgress: Policy<ProgressInput> = anyOf(observesStudentInCourse, studiesOrTeaches);
