/** The games of the marked course: one that waits in its lobby, and homework that one student has started. */
import { present } from "#base/assert.ts";
import type { MarkedSchool, Role } from "./marked-course.ts";
import type { Mark } from "./marked-quizzes.ts";

export async function makeMarkedGames(
  { must }: MarkedSchool,
  { courseId, later, mark, staff }: { courseId: string; later: number; mark: Mark; staff: readonly Role[] },
): Promise<void> {
  const learners = [...staff, "student", "classmate"] as const;
  async function createItem(state: string, readers: readonly Role[]): Promise<string> {
    const content = {
      type: "short_text",
      text: mark("game", state, "question", readers),
      answers: [{ text: mark("game", state, "key", staff) }],
      feedback: mark("game", state, "explanation", staff),
    };
    const { itemId } = await must("teacher", "question-bank.createItem", { courseId, content });
    return present(itemId, "the question was created");
  }
  const unasked = await createItem("not asked", staff);
  await must("teacher", "games.createGame", {
    courseId,
    title: mark("game", "in the lobby", "title", learners),
    itemIds: [unasked],
  });
  const { gameId = "" } = await must("teacher", "games.createGame", {
    courseId,
    title: mark("game", "homework", "title", [...learners, "parent"]),
    itemIds: [await createItem("asked", [...staff, "student"]), unasked],
    settings: { pace: "homework", seconds: null },
    closesAt: later,
    isGraded: true,
  });
  await must("student", "games.startHomework", { gameId, name: "Owl" });
}
