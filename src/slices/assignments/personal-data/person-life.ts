/**
 * Deletes someone's submissions and grades with their account. What they created and graded for others stays, without
 * their name.
 */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { AssignmentsTables } from "../tables.ts";
import { eraseAttempt, eraseDraftFile, eraseSubmission } from "./erase-person.ts";
import { draftFilesSection, gradesSection, submissionsSection } from "./export-person.ts";
import { conflictsInAssignments, mergeInAssignments } from "./merge-person.ts";

export const assignmentsPerson = personLifeFor<AssignmentsTables>()({
  merge: mergeInAssignments,
  mergeConflicts: conflictsInAssignments,
  erase: {
    submission_draft_files: eraseDraftFile,
    submissions: eraseSubmission,
    submission_attempts: eraseAttempt,
  },
  sections: [submissionsSection, gradesSection, draftFilesSection],
});
