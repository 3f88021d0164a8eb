/**
 * Permanently deletes a course in small steps, slice by slice. Starts with the last slice, because it refers to earlier
 * ones.
 */
import type { Services } from "#kernel/declare/services.ts";
import type { Steps } from "#kernel/declare/step.ts";
import { purgeCourse } from "#kernel/schema/purge.ts";
import { courseDeleted } from "../events.ts";
import type { CoursesTables } from "../tables.ts";

/** Does one step. Returns whether there is more to do. The course itself is deleted last. */
export async function purgeStep(
  { write, services }: Pick<Steps<CoursesTables>, "write"> & { readonly services: Pick<Services, "slices"> },
  courseId: string,
): Promise<boolean> {
  for (const slice of services.slices.toReversed()) {
    if (await write((step) => purgeCourse(step, slice, courseId))) return true;
  }
  await write(async ({ tx, emit }) => {
    await tx.deleteFrom("courses").where("id", "=", courseId).execute();
    emit(courseDeleted, { courseId });
  });
  return false;
}
