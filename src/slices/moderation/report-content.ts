import { z } from "zod";
import { evenInView } from "#kernel/access/private-tables.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { denyNotFound, personOf, refusalOfDecision } from "#kernel/declare/policy.ts";
import { examLockOf } from "#slices/courses/api.ts";
import { findCase, openCase, updateCase } from "./cases.ts";
import { findContent } from "./content.ts";
import { reportsInCourse } from "./policy.ts";
import { contentFields, noteLengthMax, ReportReason, reportLimit, reportsPerCaseMax } from "./schema.ts";
import { type CasesTable, type Db, operation } from "./tables.ts";

/** Reports a post or message. A second report by the same person changes nothing, unless the text was edited. */
export const reportContent = operation({
  name: "moderation.reportContent",
  summary: "Reports a post or message to the people who teach the course. Its author isn't told.",
  kind: "command",
  audience: "none",
  // The audit trail must not tell admins who is worried about whom.
  isPrivate: true,
  input: z.strictObject({
    ...contentFields,
    reason: ReportReason,
    note: z.string().max(noteLengthMax).default("").meta({ description: "What a moderator should know." }),
  }),
  output: z.object({}),
  policy: reportsInCourse,
  refusals: { own_content: "failed_precondition" },
  async prepare({ actor, now, services: { limiter } }) {
    const key = `reports ${personOf(actor).personId}`;
    const retryAfterMs = limiter.wait(key, reportLimit, now);
    if (retryAfterMs !== null)
      throw new Refusal("rate_limited", "You've sent many reports. Try again later, or tell an instructor.", {
        retryAfterMs,
      });
    limiter.count(key, now);
  },
  async handle(context) {
    const { input, actor, now, newId, slices } = context;
    const { courseId, contentId, reason } = input;
    const { personId } = personOf(actor);
    const found = await findContent(context.tx, slices, input);
    const seen = await found?.source.seenBy({ database: context.tx, actor, now }, courseId, [contentId]);
    if (found === null || !seen?.has(contentId)) {
      // During an exam, don't reveal that the post is gone. Otherwise a friend could signal answers by deleting posts.
      if (await examLockOf({ database: context.tx, actor, now, origin: context.origin, slices })) return {};
      throw refusalOfDecision(denyNotFound("post"));
    }
    const { content } = found;
    if (content.authorId === personId) throw new Refusal("own_content", "You can't report your own post.");

    // A locked session can report what it sees. The answer says nothing about cases.
    const tx = evenInView(context.tx);
    const address = { ...input, concern: reason === "distress" ? "distress" : "abuse" } as const;
    const known = await findCase(tx, address);
    const reporterIds = known === undefined ? [] : await reportersOf(tx, known);
    const isNewReporter = !reporterIds.includes(personId) && reporterIds.length < reportsPerCaseMax;
    if (!isNewReporter && known?.body === content.text) return {};
    const row = await openCase({ ...context, tx }, address, content);
    if (reason === row.concern && !content.isPrivate) await updateCase(tx, row, { is_example: true });
    if (isNewReporter)
      await tx
        .insertInto("moderation_reports")
        .values({
          id: newId(),
          course_id: courseId,
          case_id: row.id,
          reporter_id: personId,
          reason,
          note: input.note.trim(),
          created_at: now,
        })
        .execute();
    return {};
  },
});

async function reportersOf(db: Db, row: CasesTable): Promise<string[]> {
  const reports = await db
    .selectFrom("moderation_reports")
    .select("reporter_id")
    .where("course_id", "=", row.course_id)
    .where("case_id", "=", row.id)
    .execute();
  return reports.map((report) => report.reporter_id);
}
