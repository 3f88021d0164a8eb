import { z } from "zod";
import { personOf } from "#kernel/declare/policy.ts";
import { studies } from "#slices/courses/api.ts";
import { readsPage } from "../policy.ts";
import { pageIdField } from "../schema.ts";
import { operation } from "../tables.ts";

/** A reading is only recorded for students, and only the first time. */
export const recordWebPageReading = operation({
  name: "websites.recordWebPageReading",
  summary: "Records that you have opened a web page, so that it's no longer recommended to you.",
  kind: "command",
  input: z.strictObject({ pageId: pageIdField }),
  output: z.object({}),
  policy: readsPage,
  async handle({ tx, actor, now, newId, skipAudit, input, found: { courseId, access } }) {
    skipAudit();
    if (access === null || !studies(access)) return {};
    const { personId } = personOf(actor);
    await tx
      .insertInto("web_page_readings")
      .values({
        id: newId(),
        course_id: courseId,
        page_id: input.pageId,
        person_id: personId,
        opened_at: now,
      })
      .onConflict((conflict) => conflict.columns(["course_id", "person_id", "page_id"]).doNothing())
      .execute();
    return {};
  },
});
