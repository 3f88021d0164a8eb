import { z } from "zod";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { courseNameOf } from "../course/courses.ts";
import { CourseStorageEntry } from "../schema.ts";
import { operation } from "../tables.ts";
import { bytesOf, schoolBytesMax, storageOf } from "./storage.ts";

/** Lists all courses, newest first, with the bytes of their files. Includes those in the trash. */
export const listCourseStorage = operation({
  name: "courses.listCourseStorage",
  summary: "Lists the school's courses and how much storage their files use.",
  kind: "read",
  cost: "heavy",
  input: z.strictObject({ ...pageFields }),
  output: pageOf(CourseStorageEntry).extend({
    schoolBytesMax: z.int().meta({ description: "The limit for courses without their own." }),
  }),
  policy: hasRole("admin"),
  async handle({ input, db, slices }) {
    const select = db
      .selectFrom("courses")
      .select(["id", "code", "term", "title", "storage_bytes_max", "trashed_at"]);
    const page = await pageById(select, input, "newest first");
    const bytes = await bytesOf(
      db,
      slices,
      page.items.map(({ id }) => id),
    );
    const schoolMax = await schoolBytesMax(db);
    return {
      ...page,
      items: page.items.map((row) => ({
        course: courseNameOf(row),
        isInTrash: row.trashed_at !== null,
        storage: storageOf(row, bytes.get(row.id), schoolMax),
      })),
      schoolBytesMax: schoolMax,
    };
  },
});
