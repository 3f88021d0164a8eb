/** What quizzes are called and what can be done with them, to explain who has access. */
import { actsOn } from "#kernel/declare/things.ts";
import { startAttempt } from "../attempts/start-attempt.ts";
import { getQuiz } from "../quiz/get-quiz.ts";
import { updateQuiz } from "../quiz/update-quiz.ts";
import { listResults } from "../results/list-results.ts";
import { releaseResults } from "../results/release-results.ts";
import { quizSubject } from "../subjects.ts";

const { kind } = quizSubject;
const input = ({ id }: { readonly id: string }) => ({ quizId: id });

export const quizActs = actsOn({
  kind,
  acts: [
    { act: "see", operation: getQuiz, input },
    { act: "take_quiz", operation: startAttempt, input },
    { act: "quiz_results", operation: listResults, input },
    { act: "release", operation: releaseResults, input },
    { act: "change", operation: updateQuiz, input: ({ id }) => ({ quizId: id, version: 1 }) },
  ],
});
