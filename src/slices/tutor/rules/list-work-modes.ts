import { z } from "zod";
import { pathField, subjectKindField } from "#contributions/subject.ts";
import { isTask, pathsOf, workSeenBy } from "#slices/activities/api.ts";
import { belongsToCourse, courseIdField, manages } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { WorkMode } from "./schema.ts";
import { courseRulesRow, modesIn, schoolRow } from "./stored-rules.ts";

/** Students can read this too, so that closed-book work doesn't surprise them. */
export const listWorkModes = operation({
  name: "tutor.listWorkModes",
  summary: "Lists how the tutor helps with each assignment of a course.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    enabled: z.boolean().meta({ description: "False if the tutor is off. Closed book still pauses search." }),
    items: z.array(
      z.object({
        workId: z.string(),
        kind: subjectKindField,
        title: z.string(),
        path: pathField,
        mode: WorkMode,
        solution: z
          .string()
          .optional()
          .meta({ description: "With `check_steps`, and only for those who can change it." }),
      }),
    ),
  }),
  policy: belongsToCourse,
  async handle({ input: { courseId }, found, actor, db, now, slices }) {
    const rules = [await schoolRow(db), await courseRulesRow(db, courseId)];
    const modeOf = await modesIn(db, courseId);
    const seen = await workSeenBy({ database: db, actor, now, slices }, courseId);
    const solutions = manages(found.access)
      ? await db
          .selectFrom("tutor_work_modes")
          .select(["id", "solution"])
          .where("course_id", "=", courseId)
          .execute()
      : [];
    const items = seen
      .filter((work) => isTask(work.declared, work))
      .map((work) => ({
        workId: work.id,
        kind: work.kind,
        title: work.title,
        path: pathsOf(work.declared, work).path,
        mode: modeOf(work),
        solution: solutions.find(({ id }) => id === work.id)?.solution ?? undefined,
      }));
    return { enabled: rules.every(({ enabled }) => enabled), items };
  },
});
