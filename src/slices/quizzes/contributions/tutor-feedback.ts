import {
  labeledLine,
  mostLostFirst,
  pointsText,
  reasonLines,
  workFeedback,
} from "#contributions/feedback.ts";
import { getMyAttempts } from "../attempts/get-my-attempts.ts";
import { reviewAttempt } from "../attempts/review-attempt.ts";
import { responseText } from "../results/response-text.ts";
import { quizSubject } from "../subjects.ts";

/** The points of each attempt, and the answers of the latest as far as the quiz lets students review them. */
export const quizFeedback = workFeedback({
  kinds: [quizSubject.kind],
  async lines(callRead, quizId) {
    const { attempts } = await callRead(getMyAttempts, { quizId });
    const graded = attempts
      .filter(({ points }) => points !== null)
      .sort((one, other) => one.number - other.number);
    const latest = graded.at(-1);
    if (latest === undefined) return [];
    const { questions, unscaled } = await callRead(reviewAttempt, { attemptId: latest.attemptId });
    const answers = questions.map((each) => ({ ...each, points: each.result?.points ?? null }));
    return [
      ...graded.map((attempt) => `Attempt ${attempt.number}: ${pointsText(attempt)}`),
      labeledLine("Before scaling to the quiz's total", unscaled && pointsText(unscaled)),
      answers.length === 0
        ? "The student can't review the answers now."
        : `The rest is about attempt ${latest.number}.`,
      ...mostLostFirst(answers).flatMap(({ item, response, result, ...answer }) => [
        labeledLine(`Question ${answer.position + 1} (${pointsText(answer)})`, item.text),
        labeledLine("Options", item.options.map(({ text }) => text).join(" | ")),
        labeledLine("Student's answer", responseText({ ...item, regions: [] }, response)),
        ...[result?.score, ...(result?.score?.parts ?? [])].map((each) =>
          labeledLine("Feedback", each?.feedback),
        ),
        ...reasonLines(answer),
      ]),
    ];
  },
});
