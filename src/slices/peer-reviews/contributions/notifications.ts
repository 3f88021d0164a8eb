/** Who is notified about reviews. Each notification is about the round, so none names a classmate. */

import { notification } from "#contributions/notifications.ts";
import { on } from "#kernel/declare/event.ts";
import { dueSoon } from "#slices/activities/api.ts";
import { extraReviewsRequested, reviewSubmitted, reviewsAssigned } from "../events.ts";
import { roundSubject } from "../rounds/rounds.ts";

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
    when: dueSoon(roundSubject),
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
