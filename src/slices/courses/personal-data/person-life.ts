/** Deletes someone's enrollments with their account. What they created for others stays, without their name. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import {
  eraseAssignee,
  eraseEnrollment,
  eraseFormerMember,
  eraseGroupMember,
} from "../groups/erase-member.ts";
import { eraseMemberImportRow } from "../imports/erase-line.ts";
import { exportedSections } from "../sections/section-life.ts";
import type { CoursesTables } from "../tables.ts";
import { enrollmentsSection, groupsSection } from "./export-person.ts";
import { conflictsInCourses, mergeInCourses, unitePastInCourses } from "./merge-person.ts";

export const coursesPerson = personLifeFor<CoursesTables>()({
  mergeFirst: unitePastInCourses,
  merge: mergeInCourses,
  mergeConflicts: conflictsInCourses,
  erase: {
    assignees: eraseAssignee,
    enrollments: eraseEnrollment,
    group_members: eraseGroupMember,
    former_group_members: eraseFormerMember,
    roster_import_rows: eraseMemberImportRow,
  },
  sections: [enrollmentsSection, groupsSection, exportedSections],
});
