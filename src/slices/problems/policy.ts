/** Who may edit sheets, and who may work on problems. `work/open-problems.ts` decides which problems those are. */
import { coursePolicy, courseRow, only, onlyStaff, takesPart } from "#slices/courses/api.ts";
import type { ProblemsTables } from "./tables.ts";

export const sheetRows = courseRow<ProblemsTables>()({
  table: "problem_sheets",
  noun: "sheet",
  idField: "sheetId",
});

export const editsSheet = sheetRows.policy("teaches the sheet's course", onlyStaff, {
  exists: ({ row }) => row.removed_at === null,
});

/** Students, and people who teach and want to try it. */
export const worksInCourse = coursePolicy(
  "studies or teaches in the course",
  only(takesPart, "Observers of a course can't work on its problems."),
);
