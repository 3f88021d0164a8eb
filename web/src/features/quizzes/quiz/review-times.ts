/** When results appear, to describe it in advance. The server decides what is shown. */
import type { Quiz } from "./quiz-context.ts";

/** Earliest first. */
const reviewTimes = ["after_submit", "after_close", "on_release", "never"] as const;
type ReviewTime = (typeof reviewTimes)[number];

/**
 * Answers never appear before the grade, nor solutions before the answers. Without a closing date, "after closing" becomes "on
 * release".
 */
export function reviewTimesOf({ reviewGrade, reviewAnswers, reviewSolutions, closesAt }: Quiz["settings"]) {
  function latest(...times: ReviewTime[]): ReviewTime {
    const time = reviewTimes.findLast((each) => times.includes(each)) ?? "never";
    return time === "after_close" && closesAt === null ? "on_release" : time;
  }
  return {
    reviewGrade: latest(reviewGrade),
    reviewAnswers: latest(reviewGrade, reviewAnswers),
    reviewSolutions: latest(reviewGrade, reviewAnswers, reviewSolutions),
  };
}
