/** What other slices may use from problems. Everything else in this folder is private. */

export { findMarks } from "./marks/find-marks.ts";
export { ListedProblem } from "./schema.ts";
export { problemsOfPerson } from "./work/own-problems.ts";
export { SuggestedPractice, suggestPractice } from "./work/suggest-practice.ts";
