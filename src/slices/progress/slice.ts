/** Everything that belongs to the progress slice. */
import type { Slice } from "#kernel/declare/slice.ts";
import { actsOn } from "#kernel/declare/things.ts";
import { getCourseProgress } from "./get-course-progress.ts";
import { getObservedStudent } from "./get-observed-student.ts";
import { getToday } from "./get-today.ts";
import { listObservedStudents } from "./list-observed-students.ts";
import { listStudentProgress } from "./list-student-progress.ts";
import { progress } from "./migrations/0001-progress.ts";
import { progressPerson } from "./person-life.ts";
import { recordVisit } from "./record-visit.ts";
import { progressTables } from "./tables.ts";

export const progressSlice = {
  name: "progress",
  grpcService: "ProgressService",
  summary: "What is due and new, and how students are doing.",
  operations: [
    getToday,
    recordVisit,
    getCourseProgress,
    listStudentProgress,
    listObservedStudents,
    getObservedStudent,
  ],
  migrations: [progress],
  tables: progressTables,
  person: progressPerson,
  contributes: [
    actsOn({
      kind: "person",
      acts: [{ act: "observe", operation: getObservedStudent, input: ({ id }) => ({ studentId: id }) }],
    }),
  ],
} as const satisfies Slice;
