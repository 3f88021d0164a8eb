/** A submitted peer review, in the school for the authorization matrix. */
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { stepsOf } from "#kernel/declare/step.ts";
import type { TestKernel } from "#kernel/testing.ts";
import type { BuiltPerson } from "#slices/identity/fixtures.ts";
import { allocateRound } from "#slices/peer-reviews/allocation/allocate-round.ts";
import { roundsWith } from "#slices/peer-reviews/rounds/rounds.ts";
import type { ReviewsTables } from "#slices/peer-reviews/tables.ts";

/** The student reviews their classmate. Fills every table of reviews, and returns an input for each operation. */
export async function reviewInputs(
  kernel: TestKernel,
  {
    instructor,
    student,
    otherStudent,
  }: Readonly<Record<"instructor" | "student" | "otherStudent", BuiltPerson>>,
  courseId: string,
): Promise<Record<string, JsonObject>> {
  const make = (by: BuiltPerson, name: string, input: JsonObject) =>
    kernel.must<Record<string, string>>(by.token, name, input);
  const { clock } = kernel;
  const essay = { courseId, title: "Essay", pointsMax: 10, dueAt: clock.now() - 1, published: true };
  const { assignmentId = "" } = await make(instructor, "assignments.createAssignment", essay);
  const setReviewRound = {
    assignmentId,
    version: 0,
    title: "Reviews",
    reviewsEach: 1,
    days: 7,
    anonymous: true,
    points: 2,
  };
  const { roundId = "" } = await make(instructor, "reviews.setReviewRound", setReviewRound);
  for (const author of [student, otherStudent]) {
    const uploadId = await kernel.upload(`person:${author.id}`, "essay.txt", Buffer.from("Cells divide."));
    await make(author, "assignments.submitAssignment", { assignmentId, uploadId });
  }
  // The rest of this school's background work has to stay waiting.
  await stepsOf<ReviewsTables>({ store: kernel.kernel.store, clock, random: seededRandom(44) }).write(
    async (step) => {
      for (const round of await roundsWith(step.tx, "id", [roundId])) await allocateRound(step, round);
    },
  );
  const { toWrite } = await kernel.must<{ toWrite: [{ reviewId: string }] }>(
    student.token,
    "reviews.listMyReviews",
    { roundId },
  );
  const [{ reviewId }] = toWrite;
  const submitReview = { reviewId, comment: "Say how." };
  await make(student, "reviews.startReview", { reviewId });
  await make(student, "reviews.submitReview", submitReview);
  const note = { reviewId, annotationId: "0198c0de-0000-7000-8000-000000000002" };
  const shape = { kind: "comment", page: 1, coordinates: [0.5, 0.5], offset: null, quote: "" };
  return {
    setReviewRound,
    findReviewRound: { assignmentId },
    getReviewRound: { roundId },
    getReviewOverview: { roundId },
    listMyReviews: { roundId },
    startReview: { reviewId },
    getReview: { reviewId },
    downloadReviewedFile: { reviewId },
    saveReviewNote: { ...note, sha256: "0".repeat(64), shape },
    removeReviewNote: note,
    submitReview,
    hideReview: { reviewId },
  };
}
