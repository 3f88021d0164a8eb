/** Who is notified about reviews. Each notification is about the round, so none names a classmate. */
import { dayMs } from "#base/time-units.ts";
import { notification } from "#contributions/notifications.ts";
import { tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import { extraReviewsRequested, reviewSubmitted, reviewsAssigned } from "../events.ts";
import { loadProgress } from "../review/reviews.ts";
import { dueAfter, roundSubject, roundsWith } from "../rounds/rounds.ts";
import { daysMax } from "../schema.ts";
import type { ReviewsTables } from "../tables.ts";

const tell = (
  { courseId, roundId }: Readonly<Record<"courseId" | "roundId", string>>,
  personIds: readonly string[],
) => ({
  courseId,
  id: roundId,
  to: { people: async () => personIds },
});

export const reviewNotifications = [
  notification({
    kind: "reviews_assigned",
    about: roundSubject,
    when: on([reviewsAssigned], (event) => ({
      ...tell(event, event.reviewerIds),
      oncePer: event.assignedAt,
    })),
    mail: "at_once",
    line: (title) => `You have classmates' work to review: ${title}`,
    because: "you're a student in the course",
  }),
  notification({
    kind: "extra_review_requested",
    about: roundSubject,
    when: on([extraReviewsRequested], (event) => tell(event, event.reviewerIds)),
    mail: "digest",
    line: (title) => `A classmate still needs a review: ${title}`,
    because: "you're a student in the course",
  }),
  notification({
    kind: "reviews_due_soon",
    about: roundSubject,
    when: {
      async dates(database, { from, to, limit }) {
        const rows = await tablesOf<ReviewsTables>(database)
          .selectFrom("peer_reviews")
          .innerJoin("review_rounds as round", "round.id", "round_id")
          .select(["round.id", "round.course_id", "days", "assigned_at"])
          .distinct()
          .where("submitted_at", "is", null)
          .where("assigned_at", ">", from - daysMax * dayMs)
          .execute();
        return rows
          .map((row) => ({ courseId: row.course_id, id: row.id, dueAt: dueAfter(row, row.assigned_at) }))
          .filter(({ dueAt }) => from < dueAt && dueAt <= to)
          .sort((one, other) => one.dueAt - other.dueAt)
          .slice(0, limit);
      },
      async owing(database, { id, dueAt }, studentIds) {
        const [round] = await roundsWith(database, "id", [id]);
        if (round === undefined) return [];
        const progressIn = await loadProgress(database, [round], studentIds, dueAt);
        return studentIds.filter((studentId) => {
          const progress = progressIn(round, studentId);
          return progress?.finishedAt === null && progress.dueAt === dueAt;
        });
      },
    },
    mail: "at_once",
    line: (title) => `Due soon and not submitted yet: ${title}`,
    because: "you're a student in the course",
  }),
  notification({
    kind: "review_received",
    about: roundSubject,
    when: on([reviewSubmitted], (event) => ({ ...tell(event, event.authorIds), oncePer: event.reviewId })),
    mail: "digest",
    line: (title) => `A classmate reviewed your work: ${title}`,
    because: "you or your group submitted this work",
  }),
];
