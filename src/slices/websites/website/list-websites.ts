import { z } from "zod";
import { courseIdField } from "#slices/courses/api.ts";
import { seesPlace } from "../policy.ts";
import { Website } from "../schema.ts";
import { operation } from "../tables.ts";
import { showWebsites } from "./show-websites.ts";
import { keptWebsites } from "./websites.ts";

/** In the order in which they were added. */
export const listWebsites = operation({
  name: "websites.listWebsites",
  summary: "Lists the websites of a course, or of the school's library.",
  kind: "read",
  input: z.strictObject({
    courseId: courseIdField.optional().meta({ description: "Leave out for the school's library." }),
  }),
  output: z.object({ items: z.array(Website) }),
  policy: seesPlace,
  async handle(context) {
    const { db, found } = context;
    const rows = await keptWebsites(db).where("course_id", "=", found.courseId).orderBy("id").execute();
    return { items: await showWebsites(db, context, rows) };
  },
});
