import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import {
  assignmentIdField,
  pointsMaxField,
  teachesAssignment,
  toHundredths,
} from "#slices/assignments/api.ts";
import { changedBy, nextVersion } from "#slices/courses/api.ts";
import { checkAt } from "../allocation/checks.ts";
import { roundRows } from "../policy.ts";
import { hasStartedReviews } from "../review/reviews.ts";
import { daysMax, Round, reviewsEachMax } from "../schema.ts";
import { operation } from "../tables.ts";
import { roundsWith, toRound } from "./rounds.ts";

/** Replaces all settings. Turning peer review off deletes nothing, so it can be turned on again. */
export const setReviewRound = operation({
  name: "reviews.setReviewRound",
  summary: "Sets up peer review for an assignment, changes it, or turns it off.",
  kind: "command",
  input: z.strictObject({
    assignmentId: assignmentIdField,
    version: z.int().min(0).meta({ description: "The version that you saw, or 0 the first time." }),
    title: lineField(250, "Its name on the home page, in the calendar and in the gradebook."),
    enabled: z.boolean().default(true),
    reviewsEach: z
      .int()
      .min(1)
      .max(reviewsEachMax)
      .meta({ description: "How many reviews each student writes." }),
    days: z
      .int()
      .min(1)
      .max(daysMax)
      .meta({ description: "How long students have, from when they get their reviews." }),
    anonymous: z.boolean().meta({ description: "Whether reviewers and authors are hidden from each other." }),
    points: pointsMaxField,
  }),
  output: Round,
  policy: teachesAssignment,
  refusals: { stale_version: "conflict" },
  async handle({ input, found: { courseId }, actor, tx, now, newId }) {
    const settings = {
      title: input.title,
      enabled: input.enabled,
      reviews_each: input.reviewsEach,
      days: input.days,
      anonymous: input.anonymous,
      points_hundredths: toHundredths(input.points),
    } as const;
    const [known] = await roundsWith(tx, "assignment_id", [input.assignmentId]);
    const address = { id: known?.id ?? newId(), course_id: courseId, assignment_id: input.assignmentId };
    await checkAt(tx, address, now);
    if (known === undefined) {
      const row = { ...address, ...settings, ...nextVersion({ version: 0 }, changedBy(actor), now) };
      await tx.insertInto("review_rounds").values(row).execute();
      return toRound(row);
    }
    await roundRows.requireVersion(tx, known, input.version);
    if (settings.anonymous !== known.anonymous && (await hasStartedReviews(tx, known.id)))
      throw invalidField(
        "anonymous",
        "Students have started their reviews, so you can't change whether they're anonymous.",
      );
    return toRound(await roundRows.update({ tx, actor, now }, known, settings));
  },
});
