/** Copies the dates of sections with a course. What was only for named students is for no one in the copy. */

import { workProgress } from "#contributions/work-limits.ts";
import { gather } from "#kernel/contributions/point.ts";
import { coursePartFor } from "#kernel/declare/course-life.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { rowSchema } from "#kernel/schema/row-schema.ts";
import type { CoursesTables } from "../tables.ts";
import { areInOrder, fitTogether } from "./checks.ts";
import { assignToOf, insertAssignTo } from "./save-assign-to.ts";
import { AssignTo, assigneesMax } from "./schema.ts";
import { assignTables } from "./tables.ts";

export const assignedRows = coursePartFor<CoursesTables>()({
  choice: "sections",
  rowsEach: 1 + assigneesMax,
  async read({ db, courseId }) {
    const rows = await db
      .selectFrom("assigned_activities")
      .selectAll()
      .where("course_id", "=", courseId)
      .orderBy("id")
      .execute();
    return gather(rows, async (row) => {
      const { everyoneElse, assignees } = await assignToOf(db, courseId, row.id);
      return [{ ...row, everyoneElse, assignees: assignees.filter(({ kind }) => kind === "section") }];
    });
  },
  idOf: () => null,
  portable: {
    name: "assign_to",
    schema: rowSchema(assignTables.assigned_activities, {})
      .extend(AssignTo.shape)
      .refine(
        ({ assignees }) =>
          new Set(assignees.flatMap(({ kind, id }) => (kind === "section" ? id : []))).size ===
          assignees.length,
        "It can only be assigned to sections, and to each only once.",
      )
      .refine(({ assignees }) => assignees.every(areInOrder), "The dates of a section are out of order."),
    max: 1,
    owners: "any",
    ownerOf: (row) => row.id,
    isForNamedStudents: (row) => !row.everyoneElse && row.assignees.length === 0,
    async adapt({ tx, slices, keepsDates }, row) {
      if (keepsDates) {
        const dates = await workProgress.of(slices)[0]?.settableDates({ database: tx, slices }, row.id);
        if (dates === undefined || row.assignees.every((own) => fitTogether(own, dates))) return row;
        throw new Refusal("failed_precondition", "The dates of its sections don't fit its own.");
      }
      const assignees = row.assignees.map((each) => ({
        ...each,
        opensAt: null,
        dueAt: null,
        closesAt: null,
      }));
      return { ...row, assignees };
    },
  },
  async write(step, rows) {
    const { courseId, newIdIfCopied, shift } = step;
    for (const { everyoneElse, ...row } of rows) {
      const id = newIdIfCopied(row.id);
      if (id === null) continue;
      const assignees = row.assignees.flatMap(({ kind, opensAt, dueAt, closesAt, ...old }) => {
        const sectionId = newIdIfCopied(old.id);
        return sectionId === null
          ? []
          : { kind, id: sectionId, opensAt: shift(opensAt), dueAt: shift(dueAt), closesAt: shift(closesAt) };
      });
      await insertAssignTo(
        step,
        { courseId, id, groupSetId: newIdIfCopied(row.group_set_id) },
        { everyoneElse, assignees },
      );
    }
  },
});
