import { z } from "zod";
import { belongsToCourse, courseIdField } from "#slices/courses/api.ts";
import { Survey } from "./schema.ts";
import { surveysIn, surveysSeenBy } from "./surveys.ts";
import { operation } from "./tables.ts";

/** Students get the published ones that are for them. */
export const listSurveys = operation({
  name: "surveys.listSurveys",
  summary: "Lists the surveys of a course, oldest first.",
  replacedBy: "activities.listActivities",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({ items: z.array(Survey) }),
  policy: belongsToCourse,
  handle: async ({ found, db, actor, now, slices }) => ({
    items: await surveysSeenBy(
      { database: db, actor, now, slices },
      found,
      await surveysIn(db, found.courseId),
    ),
  }),
});
