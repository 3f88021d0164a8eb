import { z } from "zod";
import { isAmong, PersonName, visibleInWork } from "#slices/courses/api.ts";
import { namesForStaff } from "#slices/identity/api.ts";
import { dueAtField, namesInPreviewMax, untilAtField } from "../assignment/settings-schema.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { ownerKey } from "../submissions/work.ts";
import { operation } from "../tables.ts";
import { isLate, requireConsistentDates } from "./dates.ts";
import { loadDeadlines } from "./extensions.ts";

const Moved = z
  .object({
    count: z.int().meta({ description: "0 while names are hidden." }),
    people: z.array(PersonName).meta({ description: `The first ${namesInPreviewMax} names.` }),
  })
  .meta({ id: "MovedWork" });

/** Says whose work would become late or on time, before you change the dates. */
export const previewDates = operation({
  name: "assignments.previewDates",
  summary: "Previews which submissions would become late, or on time, with different dates.",
  kind: "read",
  input: z.strictObject({
    assignmentId: assignmentIdField,
    dueAt: dueAtField.default(null),
    untilAt: untilAtField.default(null),
  }),
  output: z
    .object({
      becomeLate: Moved,
      becomeOnTime: Moved,
      submitted: z.int().meta({ description: "The number of submissions." }),
      unmoved: z.int().meta({
        description:
          "The number of students or groups who keep a due date of their own. 0 while names are hidden.",
      }),
    })
    .meta({ id: "DatesPreview" }),
  policy: isStaffOfAssignment,
  async handle({ input, found: { row: assignment, courseId, access }, db }) {
    const { dueAt, untilAt } = input;
    requireConsistentDates({ availableFrom: assignment.opens_at, dueAt, untilAt });
    const work = await db
      .selectFrom("submissions")
      .innerJoin("submission_attempts", (join) =>
        join
          .onRef("submission_attempts.submission_id", "=", "submissions.id")
          .onRef("submission_attempts.attempt", "=", "submissions.attempt"),
      )
      .select([
        "submissions.student_id as student_id",
        "submissions.group_id as group_id",
        "submission_attempts.received_at as receivedAt",
      ])
      .where("submissions.assignment_id", "=", assignment.id)
      .where("submissions.withdrawn_at", "is", null)
      .where(isAmong("submissions.student_id", await visibleInWork(db, { courseId, access }, assignment)))
      .orderBy("submissions.id")
      .execute();
    // By trying dates and extensions, graders could find out when each student submitted anonymous work.
    const compared = assignment.hides_names ? [] : work;
    const deadlineOf = await loadDeadlines(db, [assignment], compared.map(ownerKey));
    const moved = { ...assignment, due_at: dueAt, closes_at: untilAt };
    const late: string[] = [];
    const onTime: string[] = [];
    for (const row of compared) {
      const before = isLate(deadlineOf(assignment, ownerKey(row)).dates.dueAt, row.receivedAt);
      const after = isLate(deadlineOf(moved, ownerKey(row)).dates.dueAt, row.receivedAt);
      if (before !== after) (after ? late : onTime).push(row.student_id);
    }
    const nameOf = await namesForStaff(db, [
      ...late.slice(0, namesInPreviewMax),
      ...onTime.slice(0, namesInPreviewMax),
    ]);
    const movedOf = (ids: readonly string[]) => ({
      count: ids.length,
      people: ids.slice(0, namesInPreviewMax).map((id) => ({ personId: id, name: nameOf(id) })),
    });
    return {
      becomeLate: movedOf(late),
      becomeOnTime: movedOf(onTime),
      submitted: work.length,
      unmoved: compared.filter((row) => deadlineOf(moved, ownerKey(row)).dates.dueAt !== dueAt).length,
    };
  },
});
