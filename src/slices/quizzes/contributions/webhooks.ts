/** What webhooks can be told. */
import { offerToWebhooks } from "#kernel/contributions/webhook-events.ts";
import { attemptSubmitted, quizGraded, quizPublished } from "../events.ts";
import { getQuiz } from "../quiz/get-quiz.ts";
import { listResults } from "../results/list-results.ts";

export const quizWebhooks = [
  offerToWebhooks({ events: [quizPublished], fields: ["courseId", "quizId"], read: getQuiz }),
  offerToWebhooks({
    events: [attemptSubmitted, quizGraded],
    fields: ["courseId", "quizId", "studentId"],
    read: listResults,
  }),
];
