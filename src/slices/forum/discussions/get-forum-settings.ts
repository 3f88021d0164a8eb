import { z } from "zod";
import { courseIdField } from "#slices/courses/api.ts";
import { writesInCourse } from "../policy.ts";
import { ForumSettings } from "../schema.ts";
import { operation } from "../tables.ts";
import { loadSettings } from "./settings.ts";

/** Returns the categories of a forum, and whether students can be anonymous. */
export const getForumSettings = operation({
  name: "forum.getForumSettings",
  summary: "Returns the categories of a course's forum, and whether it allows anonymous posts.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: ForumSettings,
  policy: writesInCourse,
  handle: ({ input, db }) => loadSettings(db, input.courseId),
});
