/** Changes the state of a course, for the operations that do so. */
import type { Actor } from "#kernel/declare/actor.ts";
import { lanes } from "#kernel/declare/job.ts";
import type { CommandContext } from "#kernel/declare/operation.ts";
import type { Step } from "#kernel/declare/step.ts";
import { abortCourseJobs } from "#kernel/jobs/job-admin.ts";
import { courseStateChanged } from "../events.ts";
import type { Course } from "../schema.ts";
import type { CoursesTable, CoursesTables } from "../tables.ts";
import { changedBy, nextVersion } from "../versions.ts";
import { findCourse } from "./courses.ts";

type LifeColumns = Pick<
  CoursesTable,
  "published" | "archived_at" | "stopped_at" | "archived_by" | "trashed_at" | "trashed_by"
>;

/**
 * Changes the state unless the course already has it. Then neither version nor events change, so it's safe to repeat.
 */
export async function setCourseState(
  context: Step<CoursesTables> &
    Pick<CommandContext<CoursesTables, unknown, unknown>, "slices"> & {
      readonly actor: Actor;
    },
  courseId: string,
  step: {
    readonly isThere: (row: CoursesTable) => boolean;
    readonly changes: Partial<LifeColumns>;
    readonly onChange?: () => void;
  },
): Promise<Course> {
  const { tx, actor, now, emit } = context;
  const row = await tx.selectFrom("courses").selectAll().where("id", "=", courseId).executeTakeFirstOrThrow();
  if (!step.isThere(row)) {
    await tx
      .updateTable("courses")
      .set({ ...step.changes, ...nextVersion(row, changedBy(actor), now) })
      .where("id", "=", courseId)
      .execute();
    // No one could follow or cancel jobs for the chat model now, and each call sends people's words to a model and costs money.
    if (step.changes.trashed_at || step.changes.archived_at)
      await abortCourseJobs(context, context.slices, {
        courseId,
        lane: lanes.inference,
        reason: "The course was archived or moved to the trash.",
      });
    emit(courseStateChanged, { courseId });
    step.onChange?.();
  }
  return findCourse(tx, actor, courseId);
}
