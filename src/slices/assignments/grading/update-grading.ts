import { z } from "zod";
import { personField } from "#kernel/access/person-field.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { changedBy, courseStaff, nextVersion, requireVersion } from "#slices/courses/api.ts";
import { regradeRequestDaysMax } from "#slices/grading/api.ts";
import { managesAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { GradingSettings, GradingWorkflow, gradersMax } from "./grading-schema.ts";
import { gradingRow, gradingSettingsOf, putGradingRow } from "./grading-settings.ts";

const gradersField = (what: string) =>
  z
    .array(personField("a person who teaches the course"))
    .max(gradersMax)
    .optional()
    .meta({
      description: `The people who can be the ${what} grader. Empty for everyone who teaches the course.`,
    });

/** Changes the given settings. Once there are grades, you can't switch between one and two graders. */
export const updateGrading = operation({
  name: "assignments.updateGrading",
  summary:
    "Sets how an assignment is graded: by one or two graders, by whom, and how long students can request regrades.",
  kind: "command",
  input: z.strictObject({
    assignmentId: assignmentIdField,
    version: z.int().min(0).meta({ description: "The version of the settings you last read." }),
    workflow: GradingWorkflow.optional(),
    firstGraders: gradersField("first"),
    secondGraders: gradersField("second"),
    regradeRequestDays: z.int().min(1).max(regradeRequestDaysMax).nullable().optional().meta({
      description:
        "The number of days after a release in which students can request a regrade. Null to turn off regrade requests.",
    }),
  }),
  output: GradingSettings,
  policy: managesAssignment,
  refusals: { stale_version: "conflict", grading_begun: "failed_precondition" },
  async handle({ input, found: { row: assignment }, actor, tx, now }) {
    const row = await gradingRow(tx, assignment);
    await requireVersion(tx, "the grading settings", row, input.version);
    const workflow = input.workflow ?? row.workflow;
    if (workflow !== row.workflow) {
      for (const table of ["provisional_grades", "grades"] as const) {
        const grade = await tx
          .selectFrom(table)
          .select("submission_id")
          .where("assignment_id", "=", assignment.id)
          .limit(1)
          .executeTakeFirst();
        if (grade !== undefined)
          throw new Refusal(
            "grading_begun",
            "Grading has already started, so you can't change the number of graders.",
          );
      }
    }
    const staff = new Set(await courseStaff(tx, assignment.course_id));
    for (const [place, ids] of [
      ["first", input.firstGraders],
      ["second", input.secondGraders],
    ] as const) {
      if (ids === undefined) continue;
      const field = `${place}Graders`;
      ids.forEach((id, at) => {
        if (!staff.has(id)) throw invalidField(`${field}.${at}`, "This person doesn't teach the course.");
      });
      await tx
        .deleteFrom("assignment_graders")
        .where("assignment_id", "=", assignment.id)
        .where("place", "=", place)
        .execute();
      for (const id of new Set(ids))
        await tx
          .insertInto("assignment_graders")
          .values({ assignment_id: assignment.id, place, grader_id: id })
          .execute();
    }
    const changed = {
      ...row,
      workflow,
      regrade_request_days:
        input.regradeRequestDays === undefined ? row.regrade_request_days : input.regradeRequestDays,
      ...nextVersion(row, changedBy(actor), now),
    };
    await putGradingRow(tx, changed);
    return gradingSettingsOf(tx, changed);
  },
});
