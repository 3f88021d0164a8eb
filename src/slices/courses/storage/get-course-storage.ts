import { z } from "zod";
import { isCourseStaff } from "../policy.ts";
import { CourseStorage, courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { bytesOf, schoolBytesMax, storageOf } from "./storage.ts";

/** Returns the bytes used by a course's files and its limit, for instructors. */
export const getCourseStorage = operation({
  name: "courses.getCourseStorage",
  summary: "Returns how much storage a course's files use, and how much is left.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: CourseStorage,
  policy: isCourseStaff,
  async handle({ input, db, slices }) {
    const { courseId } = input;
    const course = await db
      .selectFrom("courses")
      .select(["id", "storage_bytes_max"])
      .where("id", "=", courseId)
      .executeTakeFirstOrThrow();
    const bytes = await bytesOf(db, slices, [courseId]);
    return storageOf(course, bytes.get(courseId), await schoolBytesMax(db));
  },
});
