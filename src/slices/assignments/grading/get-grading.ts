import { z } from "zod";
import { isStaffOfAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { GradingSettings } from "./grading-schema.ts";
import { gradingRow, gradingSettingsOf } from "./grading-settings.ts";

/** Returns the grading settings, for instructors. */
export const getGrading = operation({
  name: "assignments.getGrading",
  summary: "Returns how an assignment is graded.",
  kind: "read",
  input: z.strictObject({ assignmentId: assignmentIdField }),
  output: GradingSettings,
  policy: isStaffOfAssignment,
  async handle({ found: { row: assignment }, db }) {
    return gradingSettingsOf(db, await gradingRow(db, assignment));
  },
});
