/** An attempt's answers are added blank, and a whole class fills them in at the same time. */
import type { Migration } from "#engines/store/port.ts";

export const roomForAnswers: Migration = {
  name: "quizzes/0003-room-for-answers",
  up: () => [],
  leavesRoomIn: ["quiz_answers"],
};
