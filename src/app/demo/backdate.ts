/** Operations always happen now. These functions move their results into the demo's past. */
import { tablesOf } from "#engines/store/port.ts";
import type { Kernel } from "#kernel/kernel.ts";
import type { AssignmentsTables } from "#slices/assignments/tables.ts";
import type { CoursesTables } from "#slices/courses/tables.ts";

/** Students can only have missed a due date if they joined before it. */
export async function backdateEnrollments({ store }: Kernel, courseId: string, since: number): Promise<void> {
  await store.write(({ database }) =>
    tablesOf<CoursesTables>(database)
      .updateTable("enrollments")
      .set({ since })
      .where("course_id", "=", courseId)
      .execute(),
  );
}

/** Drops the signed receipt, which would have today's date. */
export async function backdateSubmission(
  { store }: Kernel,
  submissionId: string,
  { at, dueAt }: { readonly at: number; readonly dueAt: number },
): Promise<void> {
  await store.write(({ database }) =>
    tablesOf<AssignmentsTables>(database)
      .updateTable("submission_attempts")
      .set({ received_at: at, late: at > dueAt, receipt_text: null })
      .where("submission_id", "=", submissionId)
      .execute(),
  );
}
