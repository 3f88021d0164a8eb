import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import {
  categoryIdField,
  gradesIn,
  newActivity,
  recordAllFacts,
  restoreFromTrash,
  saveCategory,
  withActivities,
} from "#slices/activities/api.ts";
import {
  assignmentIdField,
  isStaffOfAssignment,
  pointsMaxField,
  setAllowsRevision,
} from "#slices/assignments/api.ts";
import { manages } from "#slices/courses/api.ts";
import { toHundredths } from "#slices/grading/api.ts";
import { checkAt } from "../allocation/checks.ts";
import { roundRows } from "../policy.ts";
import { hasStartedReviews, selectReviews } from "../review/reviews.ts";
import { daysMax, Round, reviewsEachMax } from "../schema.ts";
import { operation } from "../tables.ts";
import { roundSubject, toRound } from "./rounds.ts";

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
    allowsRevision: z.boolean().optional().meta({
      description:
        "Whether students can still submit after reading classmates' work. Only instructors can change it.",
    }),
    points: pointsMaxField,
    categoryId: categoryIdField,
  }),
  output: Round,
  policy: isStaffOfAssignment,
  refusals: { stale_version: "conflict" },
  changesGrades: ({ input, found }) => ({
    ...gradesIn(found.row),
    withTotals: input.categoryId !== undefined,
  }),
  async handle(context) {
    const {
      input,
      found: { row: assignment, courseId, access },
      actor,
      tx,
      now,
      newId,
    } = context;
    const settings = {
      title: input.title,
      published: input.enabled,
      reviews_each: input.reviewsEach,
      due_after_ms: input.days * dayMs,
      anonymous: input.anonymous,
      points_max_hundredths: toHundredths(input.points),
      graded: input.enabled && input.points > 0,
    } as const;
    const allows_revision = input.allowsRevision ?? assignment.allows_revision === true;
    if (allows_revision !== (assignment.allows_revision === true)) {
      if (!manages(access))
        throw invalidField("allowsRevision", "Only instructors of the course can do this.");
      await setAllowsRevision(tx, assignment.id, allows_revision);
    }
    const own = await tx
      .selectFrom("review_rounds")
      .selectAll()
      .where("assignment_id", "=", assignment.id)
      .execute();
    const [known] = await withActivities(tx, own, { inTrash: true });
    const address = { id: known?.id ?? newId(), course_id: courseId, assignment_id: assignment.id };
    await checkAt(tx, address, now);
    // A review that only starts after the assignment's deadline counts its days from then.
    const isLate = (assignment.due_at ?? assignment.closes_at ?? Infinity) < now;
    const opens_at = isLate ? now : null;
    if (known === undefined) {
      const inherited = { parent_id: assignment.id, hides_names: assignment.hides_names };
      const row = newActivity(context, {
        ...address,
        ...settings,
        ...inherited,
        kind: roundSubject.kind,
        opens_at,
      });
      await roundRows.insert(tx, row);
      await saveCategory(context, row, input.categoryId);
      return toRound(row, { allows_revision });
    }
    await saveCategory(context, known, input.categoryId);
    if (settings.due_after_ms !== known.due_after_ms) await recordAllFacts(tx, known.id);
    // An assignment has one round, so setting it up again takes it out of the trash.
    if (known.deleted_at === null) await roundRows.requireVersion(tx, known, input.version);
    else await restoreFromTrash(tx, known, now);
    if (settings.anonymous !== known.anonymous && (await hasStartedReviews(tx, known.id)))
      throw invalidField(
        "anonymous",
        "Students have started their reviews, so you can't change whether they're anonymous.",
      );
    const isStarting =
      (!known.published || known.deleted_at !== null) &&
      (await selectReviews(tx).where("round_id", "=", known.id).limit(1).execute()).length === 0;
    const changes = { ...settings, deleted_at: null, ...(isStarting && { opens_at }) };
    return toRound(await roundRows.update({ tx, actor, now }, known, changes), {
      allows_revision,
    });
  },
});
