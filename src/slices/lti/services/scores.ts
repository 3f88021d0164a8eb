/** Scores from tools, and the results that they read back (Assignment and Grade Services 2.0 §3.3 and §3.4). */

import { z } from "zod";
import { sanitizeText } from "#base/folding.ts";
import { exactTime } from "#base/time.ts";
import { dayMs } from "#base/time-units.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { systemOnly } from "#kernel/declare/policy.ts";
import { recordFacts } from "#slices/activities/api.ts";
import { roleOf } from "#slices/courses/api.ts";
import { personById } from "#slices/identity/api.ts";
import { scoreReceived } from "../events.ts";
import { completeLink } from "../links/links.ts";
import { instantOf, orBlank, sentNumber, timeAdvice } from "../protocol/values.ts";
import { foreignText } from "../schema.ts";
import { operation } from "../tables.ts";
import { callerFields, changeRefusals, requireToolInCourse, requireToolMayChange } from "./access.ts";
import { lineItemIdField, requireLineItem } from "./line-item-operations.ts";
import { hundredthsOf, lineItemFacts } from "./line-items.ts";

const commentLengthMax = 4_000;
/** Extra credit is allowed, but a score of many times the maximum is a mistake. */
const fractionMax = 10;

export const Score = z.object({
  userId: foreignText(255),
  timestamp: z.string(),
  submission: orBlank(z.object({ submittedAt: z.string().nullish() })),
  scoreGiven: sentNumber(z.number().min(0)).nullish(),
  scoreMaximum: sentNumber(z.number().min(0)).nullish(),
  comment: z.string().nullish(),
  activityProgress: z.enum(["Initialized", "Started", "InProgress", "Submitted", "Completed"]),
  gradingProgress: z.enum(["NotReady", "Failed", "Pending", "PendingManual", "FullyGraded"]),
});

/** Only a final score is a grade. */
function fractionOf({ scoreGiven, scoreMaximum, gradingProgress }: z.output<typeof Score>): number | null {
  if (scoreGiven == null) return null;
  if (!scoreMaximum) throw invalidField("scoreMaximum", "A scoreGiven needs a scoreMaximum.");
  if (scoreGiven > fractionMax * scoreMaximum)
    throw invalidField("scoreGiven", "This is far above the maximum.");
  return gradingProgress === "FullyGraded" ? scoreGiven / scoreMaximum : null;
}

export const saveScore = operation({
  name: "lti.saveScore",
  summary: "Saves a student's score from a tool, unless there is a later one.",
  kind: "command",
  input: z.strictObject({ ...callerFields, lineItemId: lineItemIdField, score: Score }),
  output: z.object({}),
  policy: systemOnly,
  refusals: { ...changeRefusals, not_a_student: "failed_precondition", older_score: "conflict" },
  async handle({ input, tx, now, newId, emit }) {
    const { courseId, score } = input;
    await requireToolMayChange(tx, input, now);
    const item = await requireLineItem(tx, input);
    // A tool still knows a merged account by its old id.
    const studentId = (await personById(tx, score.userId))?.mergedIntoId ?? score.userId;
    if ((await roleOf(tx, courseId, studentId)) !== "student")
      throw new Refusal("not_a_student", "This user isn't a student of the course.");
    const changedAt = instantOf(score.timestamp);
    // A timestamp without a UTC offset is read as UTC, which still puts the scores of one tool in order.
    const scoredAt = changedAt ?? instantOf(`${score.timestamp}Z`);
    if (scoredAt === null) throw invalidField("timestamp", timeAdvice);
    // A timestamp in the future would block all later scores.
    if (scoredAt > now + dayMs) throw invalidField("timestamp", "This time is in the future.");
    const key = { course_id: courseId, line_item_id: item.id, person_id: studentId };
    const before = await tx
      .selectFrom("lti_scores")
      .selectAll()
      .where((each) => each.and(key))
      .executeTakeFirst();
    if (before !== undefined && before.scored_at > scoredAt)
      throw new Refusal("older_score", "There is already a later score.", { kind: "conflict" });

    const isSubmitted = score.activityProgress === "Submitted" || score.activityProgress === "Completed";
    // Work isn't late because its tool reports it late (§3.4.10.2).
    const submittedAt = instantOf(score.submission?.submittedAt) ?? before?.submitted_at ?? changedAt ?? now;
    const changes = {
      fraction: fractionOf(score),
      comment: sanitizeText(score.comment?.slice(0, commentLengthMax) ?? "").replaceAll("\0", "") || null,
      submitted_at: isSubmitted ? Math.min(submittedAt, now) : null,
      scored_at: scoredAt,
    };
    await tx
      .insertInto("lti_scores")
      .values({ id: newId(), ...key, ...changes })
      .onConflict((conflict) =>
        conflict.columns(["course_id", "line_item_id", "person_id"]).doUpdateSet(changes),
      )
      .execute();
    emit(scoreReceived, { lineItemId: item.id, courseId, studentId });
    await recordFacts(tx, lineItemFacts, item.id, [studentId]);
    if (item.parent_id !== null && isSubmitted)
      await completeLink(tx, { link_id: item.parent_id, person_id: studentId, course_id: courseId });
    return {};
  },
});

export const listResults = operation({
  name: "lti.listResults",
  summary: "Lists the scores that a tool has sent for a line item.",
  kind: "read",
  input: z.strictObject({
    ...callerFields,
    lineItemId: lineItemIdField,
    userId: foreignText(255).nullable(),
    ...pageFields,
  }),
  output: pageOf(
    z.object({
      userId: z.string(),
      resultScore: z.number().nullable(),
      resultMaximum: z.number(),
      comment: z.string().nullable(),
    }),
  ),
  policy: systemOnly,
  async handle({ input, db, now }) {
    await requireToolInCourse(db, input, exactTime(now));
    const item = await requireLineItem(db, input);
    const select = db
      .selectFrom("lti_scores")
      .selectAll()
      .where("course_id", "=", input.courseId)
      .where("line_item_id", "=", item.id)
      .$if(input.userId !== null, (query) => query.where("person_id", "=", input.userId));
    const { items, nextCursor } = await pageById(select, input, "oldest first");
    const results = items.map((score) => {
      const hundredths = hundredthsOf(item, score);
      return {
        userId: score.person_id,
        resultScore: hundredths === null ? null : hundredths / 100,
        resultMaximum: item.points_max_hundredths / 100,
        comment: score.comment,
      };
    });
    return { items: results, nextCursor };
  },
});
