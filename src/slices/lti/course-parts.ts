import { courseParts } from "#contributions/parts.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { LtiTables } from "./tables.ts";

/** The app keeps the tab out of the course's menu until it's used. */
export const connectionsParts = courseParts(async (database, courseId) => {
  const first = await tablesOf<LtiTables>(database)
    .selectFrom("lti_contexts")
    .select("course_id")
    .where("course_id", "=", courseId)
    .limit(1)
    .executeTakeFirst();
  return { connections: first !== undefined && "staff" };
});
