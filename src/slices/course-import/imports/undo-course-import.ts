import { z } from "zod";
import { changedBy } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { mayUndoImport } from "../policy.ts";
import { CourseImport, importIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { courseImporter, requireNoneRunning } from "./importer.ts";
import { undoJob } from "./undo-job.ts";

/** Starts a job. It also undoes an import that has stopped halfway. It's safe to repeat. */
export const undoCourseImport = operation({
  name: "course-import.undoCourseImport",
  summary: "Removes everything that an import has added, except what students have worked on.",
  kind: "command",
  input: z.strictObject({ importId: importIdField }),
  output: CourseImport,
  policy: mayUndoImport,
  refusals: { not_applied: "failed_precondition", another_import_runs: "failed_precondition" },
  async handle({ found, tx, actor, enqueue }) {
    const { row } = found;
    if (row.applied_by === null) throw new Refusal("not_applied", "This import hasn't added anything.");
    if (row.undo_state === null) {
      await requireNoneRunning(tx, row.course_id);
      await tx
        .updateTable("course_imports")
        .set({ undo_state: "running", undone_by: changedBy(actor) })
        .where("id", "=", row.id)
        .execute();
      await enqueue(undoJob, { importId: row.id }, { courseId: row.course_id });
    }
    return courseImporter.show(tx, actor, row.id);
  },
});
