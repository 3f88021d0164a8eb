/** Who may see a gradebook, and who may change it. */
import { withFact } from "#kernel/access/explain-policy.ts";
import { anyOf, type Policy } from "#kernel/declare/policy.ts";
import { coursePolicy, courseRow, decideResults, isCourseStaff, onlyStaff } from "#slices/courses/api.ts";
import { observesStudentInCourse } from "#slices/observers/api.ts";
import type { GradesTables } from "./tables.ts";

/** Everyone who teaches the course. They can also change how totals are calculated, within the limits of `work-weights.ts`. */
export const keepsGradebook = isCourseStaff;

interface GradesInput {
  readonly courseId: string;
  readonly studentId?: string | undefined;
}

const studiesOrTeaches = coursePolicy<GradesInput>(
  "is a student of the course, for their own grades; teaches it, for everyone's",
  ({ courseId, access }, { actor, input: { studentId } }) => {
    const isOwn = actor.kind === "person" && (studentId ?? actor.personId) === actor.personId;
    const decision = decideResults(access, "grades", { isOwn, studentId });
    return withFact(decision, "course", courseId, { ownGrades: isOwn });
  },
);

/** Students for their own grades, instructors for everyone's in the course, and observers for their students'. */
export const seesGrades: Policy<GradesInput> = anyOf(observesStudentInCourse, studiesOrTeaches);

const importRows = courseRow<GradesTables>()({ table: "grade_imports", noun: "import", idField: "importId" });

/** Everyone who teaches the course, no matter who uploaded the file. */
export const keepsGradebookOfImport = importRows.policy("teaches the import's course", onlyStaff);
