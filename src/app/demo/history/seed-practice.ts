/** Practice in the demo's course with a history: the instructor has allowed its questions, and Mira has begun. */
import type { OutputOf } from "../../client-types.ts";
import { people } from "../school.ts";
import { instructor } from "./seed-course.ts";
import type { DemoHistory } from "./seed-history.ts";

export async function seedPractice({ caller, courseId, weeks }: DemoHistory): Promise<void> {
  const subjectIds = weeks.flatMap(({ questions }) => questions.map(({ item }) => item.itemId));
  await caller.call(instructor, "practice.setRule", {
    courseId,
    kind: "question",
    subjectIds,
    rule: "allowed",
  });
  const mira = people.mira.email;
  await caller.call(mira, "practice.setProfile", {
    goal: "master",
    interests: ["Science", "Programming"],
    minutesPerWeek: 30,
  });
  // The flashcards are made by a job.
  await caller.kernel.settle();
  const { cards } = await caller.call<OutputOf<"practice.getCards">>(mira, "practice.getCards", { courseId });
  for (const { cardId } of cards.slice(0, 6))
    await caller.call(mira, "practice.reviewCard", { courseId, cardId, rating: "good" });
}
