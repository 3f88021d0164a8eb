import { z } from "zod";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { CourseName, courseNames } from "#slices/courses/api.ts";
import { seesModels } from "../policy.ts";
import { requireTables, rulesOf } from "../rules/rules.ts";
import { sentFields } from "../schema.ts";
import { operation } from "../tables.ts";

/** Conversations belong to the student, so this never says who asked. */
export const listRequests = operation({
  name: "models.listRequests",
  summary: "Lists what was sent to hosted models and web searches in the last 30 days, newest first.",
  kind: "read",
  input: z.strictObject(pageFields),
  output: pageOf(
    z.object({
      id: z.string(),
      sentAt: z.int().meta({ description: "Milliseconds UTC." }),
      course: CourseName.nullable(),
      ...sentFields,
    }),
  ),
  policy: seesModels,
  async handle({ db, input }) {
    await requireTables(db);
    const { keepsText } = await rulesOf(db);
    const { items, nextCursor } = await pageById(
      db.selectFrom("model_requests").selectAll(),
      input,
      "newest first",
    );
    const names = await courseNames(
      db,
      items.map((row) => row.course_id),
    );
    return {
      items: items.map(({ person_id: _person, course_id: courseId, sent_at: sentAt, text, ...row }) => ({
        ...row,
        sentAt,
        course: names.get(courseId) ?? null,
        text: keepsText ? text : null,
      })),
      nextCursor,
    };
  },
});
