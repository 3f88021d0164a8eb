/** Deletes a student's grades with their account. What they set as an instructor stays, without their name. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { GradesTables } from "../tables.ts";
import { cellsSection, courseGradesSection } from "./export-person.ts";
import { conflictsInGradebooks, mergeInGradebooks } from "./merge-person.ts";

export const gradesPerson = personLifeFor<GradesTables>()({
  merge: mergeInGradebooks,
  mergeConflicts: conflictsInGradebooks,
  sections: [cellsSection, courseGradesSection],
});
