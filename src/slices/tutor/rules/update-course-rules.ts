import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import {
  changedBy,
  courseIdField,
  managesCourse,
  nextVersion,
  requireVersion,
  versionField,
} from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { CourseRules, stagesField } from "./schema.ts";
import { courseRulesOf, courseRulesRow, schoolRow, switchesOf, withChanges } from "./stored-rules.ts";

/** Changes the fields that are given. A stage that is set to the school's choice follows the school again. */
export const updateCourseRules = operation({
  name: "tutor.updateCourseRules",
  summary: "Turns the tutor or its stages on or off in a course.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    version: versionField("the rules"),
    enabled: z.boolean().optional(),
    stages: stagesField,
  }),
  output: CourseRules,
  policy: managesCourse,
  refusals: { stale_version: "conflict", stages_locked: "failed_precondition" },
  async handle({ input: { courseId, version, enabled, stages = [] }, actor, tx, now }) {
    const school = await schoolRow(tx);
    const before = await courseRulesRow(tx, courseId);
    await requireVersion(tx, "the tutor's rules", before, version);
    if (stages.length > 0 && !school.courses_choose_stages)
      throw new Refusal("stages_locked", "Your school sets the stages for all courses. Ask an admin.");
    const changes = {
      enabled: enabled ?? before.enabled,
      stages: withChanges(before.stages, stages, switchesOf(school)),
      ...nextVersion(before, changedBy(actor), now),
    };
    const row = { ...before, ...changes };
    await tx
      .insertInto("tutor_course_rules")
      .values(row)
      .onConflict((conflict) => conflict.column("course_id").doUpdateSet(changes))
      .execute();
    return courseRulesOf(school, row);
  },
});
