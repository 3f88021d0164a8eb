import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { changedBy, courseStaff, idField, nextVersion, requireVersion } from "#slices/courses/api.ts";
import { managesAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { appealDaysMax, GradingSettings, Marking, markersMax } from "./grading-schema.ts";
import { gradingRow, gradingSettingsOf, putGradingRow } from "./grading-settings.ts";

const markersField = (what: string) =>
  z
    .array(idField("a person who teaches the course"))
    .max(markersMax)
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
    marking: Marking.optional(),
    firstMarkers: markersField("first"),
    secondMarkers: markersField("second"),
    appealDays: z.int().min(1).max(appealDaysMax).nullable().optional().meta({
      description:
        "The number of days after a release in which students can request a regrade. Null to turn off regrade requests.",
    }),
  }),
  output: GradingSettings,
  policy: managesAssignment,
  refusals: { stale_version: "conflict", marking_begun: "failed_precondition" },
  async handle({ input, found: { row: assignment }, actor, tx, now }) {
    const row = await gradingRow(tx, assignment);
    await requireVersion(tx, "the grading settings", row, input.version);
    const marking = input.marking ?? row.marking;
    if (marking !== row.marking) {
      for (const table of ["marks", "grades"] as const) {
        const mark = await tx
          .selectFrom(table)
          .select("submission_id")
          .where("assignment_id", "=", assignment.id)
          .limit(1)
          .executeTakeFirst();
        if (mark !== undefined)
          throw new Refusal(
            "marking_begun",
            "Grading has already started, so you can't change the number of graders.",
          );
      }
    }
    const staff = new Set(await courseStaff(tx, assignment.course_id));
    for (const [place, ids] of [
      ["first", input.firstMarkers],
      ["second", input.secondMarkers],
    ] as const) {
      if (ids === undefined) continue;
      const field = `${place}Markers`;
      ids.forEach((id, at) => {
        if (!staff.has(id)) throw invalidField(`${field}.${at}`, "This person doesn't teach the course.");
      });
      await tx
        .deleteFrom("assignment_markers")
        .where("assignment_id", "=", assignment.id)
        .where("place", "=", place)
        .execute();
      for (const id of new Set(ids))
        await tx
          .insertInto("assignment_markers")
          .values({ assignment_id: assignment.id, place, marker_id: id })
          .execute();
    }
    const changed = {
      ...row,
      marking,
      appeal_days: input.appealDays === undefined ? row.appeal_days : input.appealDays,
      ...nextVersion(row, changedBy(actor), now),
    };
    await putGradingRow(tx, changed);
    return gradingSettingsOf(tx, changed);
  },
});
