import { z } from "zod";
import { loadRubric, loadSubmitters } from "#slices/assignments/api.ts";
import { PersonName, sectionFilterField, studentsByName, visibleStudents } from "#slices/courses/api.ts";
import { fromHundredths } from "#slices/grading/api.ts";
import { isStaffOfRound } from "../policy.ts";
import { progressOf, selectReviews, stateOf } from "../review/reviews.ts";
import { roundIdField } from "../schema.ts";
import type { Scores } from "../stored-values.ts";
import { operation } from "../tables.ts";
import { loadRound } from "./rounds.ts";

const studentsMax = 5_000;

const Reviewer = z
  .object({
    student: PersonName,
    hasSubmitted: z.boolean().meta({ description: "Whether they have submitted their own work." }),
    assigned: z.int(),
    submitted: z.int(),
    dueAt: z.int().nullable(),
    isOverdue: z.boolean(),
    isLate: z.boolean().meta({ description: "Whether they finished after their due date." }),
  })
  .meta({ id: "PeerReviewer" });

const ReviewedWork = z
  .object({
    submissionId: z.string(),
    authors: z.array(PersonName),
    reviews: z.array(
      z
        .object({ reviewId: z.string(), points: z.number().nullable(), isHidden: z.boolean() })
        .meta({ id: "PeerRating" }),
    ),
    pending: z.int().meta({ description: "Reviews that aren't submitted yet." }),
    gap: z
      .number()
      .meta({ description: "The points between the highest and lowest rating, summed over the criteria." }),
    disputedCriterion: z.string().nullable().meta({ description: "The criterion with the widest gap." }),
  })
  .meta({ id: "ReviewedWork" });

/** Lists overdue reviewers first, and the submissions with the widest gap first. Otherwise both go by name. */
export const getReviewOverview = operation({
  name: "reviews.getReviewOverview",
  summary: "Shows who is behind with their reviews, and where reviewers disagree.",
  kind: "read",
  input: z.strictObject({ roundId: roundIdField, sectionId: sectionFilterField }),
  output: z.object({
    hidesNames: z.boolean().meta({ description: "During anonymous grading, both lists are empty." }),
    lacksDueDate: z
      .boolean()
      .meta({ description: "Whether some students have no due date, and so never get reviews." }),
    reviewers: z.array(Reviewer),
    submissions: z.array(ReviewedWork),
  }),
  policy: isStaffOfRound,
  async handle({ input, found, db, now }) {
    const round = await loadRound(db, found.row);
    const { hidesNames } = round.assignment;
    const among = await visibleStudents(db, found, input.sectionId);
    const { items } = await studentsByName(db, round.course_id, { among, limit: studentsMax });
    const names = new Map(items.map(({ personId, name }) => [personId, name]));
    const nameOf = ({ studentId }: { readonly studentId: string }) => ({
      personId: studentId,
      name: names.get(studentId) ?? "",
    });
    const submitters = await loadSubmitters(db, round.assignment, [...names.keys()]);
    const lacksDueDate = submitters.some(({ deadline }) => deadline === null);
    if (hidesNames) return { hidesNames, lacksDueDate, reviewers: [], submissions: [] };

    const rows = await selectReviews(db).select("scores").where("round_id", "=", round.id).execute();
    const written = Map.groupBy(rows, (row) => row.reviewer_id);
    const reviewers = submitters.map((each) => {
      const {
        assigned = 0,
        submitted = 0,
        dueAt = null,
        isOverdue = false,
        isLate = false,
      } = progressOf(round, written.get(each.studentId) ?? [], now) ?? {};
      return {
        student: nameOf(each),
        hasSubmitted: each.submissionId !== null,
        assigned,
        submitted,
        dueAt,
        isOverdue,
        isLate,
      };
    });

    const criteria = (await loadRubric(db, round.assignment_id))?.criteria ?? [];
    const received = Map.groupBy(rows, (row) => row.submission_id);
    const submissions = [...Map.groupBy(submitters, (each) => each.submissionId)].flatMap(
      ([submissionId, authors]) => {
        if (submissionId === null) return [];
        const all = received.get(submissionId) ?? [];
        const done = all
          .filter((row) => row.submitted_at !== null)
          .map((row) => ({
            reviewId: row.id,
            isHidden: stateOf(row) === "hidden",
            scores: row.scores,
          }));
        return {
          submissionId,
          authors: authors.map(nameOf),
          reviews: done.map(({ scores, ...review }) => ({
            ...review,
            points: totalOf(Object.values(scores)),
          })),
          pending: all.length - done.length,
          ...disagreementOf(
            criteria,
            done.filter(({ isHidden }) => !isHidden).map(({ scores }) => scores),
          ),
        };
      },
    );
    return {
      hidesNames,
      lacksDueDate,
      reviewers: reviewers.sort(
        (one, other) =>
          Number(other.isOverdue) - Number(one.isOverdue) ||
          other.assigned - other.submitted - (one.assigned - one.submitted),
      ),
      submissions: submissions.sort((one, other) => other.gap - one.gap),
    };
  },
});

function totalOf(hundredths: readonly number[]): number | null {
  return hundredths.length === 0 ? null : fromHundredths(hundredths.reduce((sum, each) => sum + each));
}

/** Compares each criterion, because opposite ratings can add up to the same total. */
function disagreementOf(
  criteria: readonly { readonly criterionId: string; readonly title: string }[],
  ratings: readonly Scores[],
) {
  const gaps = criteria
    .map(({ criterionId, title }) => {
      const given = ratings.flatMap((scores) => scores[criterionId] ?? []);
      return { title, gap: Math.max(...given) - Math.min(...given) };
    })
    .filter(({ gap }) => gap > 0)
    .sort((one, other) => other.gap - one.gap);
  return { gap: totalOf(gaps.map(({ gap }) => gap)) ?? 0, disputedCriterion: gaps[0]?.title ?? null };
}
