import type { Kysely } from "kysely";
import { z } from "zod";
import { hasCome, type Time } from "#base/time.ts";
import { cutPage, decodeCursor, pageFields, stableLimit } from "#kernel/declare/paging.ts";
import { courseIdField, courseName, studies } from "#slices/courses/api.ts";
import { seesAsStudent, seesContents } from "../policy.ts";
import { withAwaitedWork } from "../reading/awaited-work.ts";
import { materialsAsSeen, seenModuleIds, studentViewer, viewerOf } from "../reading/viewing.ts";
import { asPersonField, CourseContents } from "../schema.ts";
import { type MaterialsTables, operation } from "../tables.ts";
import { withoutClosed } from "./exam-materials.ts";

const courseNamed = "Name the course either by courseId, or by code and term.";

/** Lists a course's materials: all of them for instructors, the published ones for everyone else in the course. */
export const getCourseContents = operation({
  name: "materials.getCourseContents",
  summary: "Lists the materials of a course.",
  kind: "read",
  input: z
    .strictObject({
      courseId: courseIdField.optional(),
      code: z
        .string()
        .min(1)
        .max(100)
        .optional()
        .meta({ description: "The course code. Requires the term." }),
      term: z
        .string()
        .min(1)
        .max(100)
        .optional()
        .meta({ description: "The term. Requires the course code." }),
      removed: z
        .boolean()
        .default(false)
        .meta({ description: "For people who teach the course: return removed materials instead." }),
      moduleId: z
        .string()
        .max(64)
        .optional()
        .meta({ description: "Return only materials in this module. Empty for materials without a module." }),
      onlySyllabus: z.boolean().default(false).meta({ description: "Return only the course's syllabus." }),
      asPersonId: asPersonField,
      stablePages: z.boolean().default(false).meta({
        description:
          "Let pages be up to a fifth shorter, so that a change to one rarely moves the cursors of the others.",
      }),
      ...pageFields,
    })
    .refine(
      ({ courseId, code, term }) =>
        courseId === undefined
          ? code !== undefined && term !== undefined
          : code === undefined && term === undefined,
      { error: courseNamed, path: ["courseId"] },
    ),
  output: CourseContents,
  policy: seesAsStudent(seesContents),
  examples: [{ summary: "By code and term", input: { code: "ASTRO-101", term: "Autumn 2026" } }],
  async handle({ input, found: { courseId, access }, actor, db, now, slices }) {
    const reader = input.asPersonId === undefined ? viewerOf(actor, access) : studentViewer(input.asPersonId);
    const viewer = { ...reader, slices };
    let select = db
      .selectFrom("materials")
      .selectAll()
      .where("course_id", "=", courseId)
      .where("removed_at", input.removed ? "is not" : "is", null)
      .orderBy("module_id")
      .orderBy("place")
      .orderBy("id");
    if (input.moduleId !== undefined) select = select.where("module_id", "=", input.moduleId);
    if (input.onlySyllabus) select = select.where("is_syllabus", "=", true);
    if (!viewer.seesAll) {
      const publishedAt = await lastPublishedAt(db, courseId, now);
      select = select
        .where("module_id", "in", await seenModuleIds(db, courseId))
        .where((each) => each.or([each("published", "=", true), each("publish_at", "<=", publishedAt)]));
    }
    if (input.cursor !== undefined) {
      const [moduleId, place, id] = decodeCursor(input.cursor, ["text", "integer", "text"]);
      select = select.where((each) =>
        each.or([
          each("module_id", ">", moduleId),
          each.and([each("module_id", "=", moduleId), each("place", ">", place)]),
          each.and([each("module_id", "=", moduleId), each("place", "=", place), each("id", ">", id)]),
        ]),
      );
    }
    const rows = await select.limit(input.limit + 1).execute();
    const page = cutPage(
      rows,
      input.stablePages ? stableLimit(rows, input.limit) : input.limit,
      (row) => [row.module_id, row.place, row.id],
      (row) => row,
    );
    const seen = await materialsAsSeen(db, viewer, page.items, now);
    const items = await withAwaitedWork({ database: db, slices, now }, seen);
    return {
      course: await courseName(db, courseId),
      items: studies(access)
        ? await withoutClosed({ database: db, actor, now, slices }, courseId, items)
        : items,
      nextCursor: page.nextCursor,
    };
  },
});

/**
 * The latest publishing date in the course that has passed, or 0. A query that compares with it selects the same rows as with the
 * current time.
 */
async function lastPublishedAt(db: Kysely<MaterialsTables>, courseId: string, now: Time): Promise<number> {
  const rows = await db
    .selectFrom("materials")
    .select("publish_at")
    .distinct()
    .where("course_id", "=", courseId)
    .execute();
  return Math.max(0, ...rows.map((row) => row.publish_at ?? 0).filter((at) => hasCome(at, now)));
}
