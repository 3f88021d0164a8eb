/** Secrets of peer review: who wrote the work, who reviewed it, and what they said. */
import { hash } from "node:crypto";
import { type Person, type Scene, secret, staff, staffAndStudent } from "../secret.ts";
import { essay } from "./work.ts";

const settings = { version: 0, title: "Reviews", reviewsEach: 1, days: 30, anonymous: true, points: 0 };

/** Two students get each other's work, in files that are named after them. Returns how to start a review. */
async function exchange({ teacher, test }: Scene, authors: readonly Person[], text = "My essay") {
  // Background work that earlier secrets have left would change the ids of the reviews.
  await test.kernel.settle();
  const { assignmentId } = await teacher.does("assignments.createAssignment", {
    ...essay,
    dueAt: test.clock.now(),
  });
  const { roundId } = await teacher.does("reviews.setReviewRound", { ...settings, assignmentId });
  for (const author of authors)
    await author.does("assignments.submitAssignment", {
      assignmentId,
      uploadId: await author.uploads(text, `${author.name}.txt`),
    });
  await test.kernel.settle();
  return async (reviewer: Person) => {
    const { reviewId } = await reviewer.does("reviews.listMyReviews", { roundId });
    await reviewer.does("reviews.startReview", { reviewId });
    // A job makes the anonymous copy.
    await test.kernel.settle();
    return reviewId;
  };
}

function addNote(reviewer: Person, reviewId: string | undefined, comment: string) {
  return reviewer.does("reviews.saveReviewNote", {
    reviewId,
    annotationId: "0198c0de-0000-4000-8000-000000000044",
    sha256: hash("sha256", "My essay"),
    shape: { kind: "highlight", page: 1, coordinates: [], offset: 0, quote: "My" },
    comment,
  });
}

export const reviewSecrets = [
  secret(
    "who is the author and who is the reviewer in a peer review",
    [...staffAndStudent, "parent"],
    async (scene) => {
      const pair = [scene.classmate, scene.either(scene.student, scene.friend)];
      const start = await exchange(scene, pair);
      for (const reviewer of pair) {
        const reviewId = await start(reviewer);
        await addNote(reviewer, reviewId, "Why?");
        await reviewer.does("reviews.submitReview", { reviewId, comment: "Say more." });
      }
    },
  ),
  secret("the work and the words in other students' peer review", staffAndStudent, async (scene) => {
    const { student, friend, text } = scene;
    const start = await exchange(scene, [student, friend], text());
    await friend.does("reviews.submitReview", { reviewId: await start(friend), comment: text() });
  }),
  secret("the notes of an unsubmitted peer review", ["student"], async (scene) => {
    const { student, classmate, text } = scene;
    const start = await exchange(scene, [student, classmate]);
    await addNote(student, await start(student), text());
  }),
  secret("a reported and hidden peer review", staff, async (scene) => {
    const { teacher, student, friend, text } = scene;
    const reviewId = await (await exchange(scene, [student, friend]))(friend);
    await friend.does("reviews.submitReview", { reviewId, comment: text() });
    await student.does("moderation.reportContent", {
      kind: "peer_review",
      contentId: reviewId,
      reason: "abuse",
    });
    await teacher.does("reviews.hideReview", { reviewId });
  }),
  secret("a peer review that is turned off", staff, async ({ teacher, text, either }) => {
    const { assignmentId } = await teacher.does("assignments.createAssignment", essay);
    await teacher.does("reviews.setReviewRound", {
      ...settings,
      assignmentId,
      title: text(),
      points: 2,
      reviewsEach: either(1, 2),
      enabled: false,
    });
  }),
];
