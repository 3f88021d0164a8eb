/** Deletes someone's enrollments with their account. What they created for others stays, without their name. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import { eraseMemberImportRow } from "../imports/erase-line.ts";
import { exportedSections } from "../sections/section-life.ts";
import type { CoursesTables } from "../tables.ts";
import { enrollmentsSection, groupsSection } from "./export-person.ts";
import { conflictsInCourses, mergeInCourses } from "./merge-person.ts";

export const coursesPerson = personLifeFor<CoursesTables>()({
  merge: mergeInCourses,
  mergeConflicts: conflictsInCourses,
  tables: {
    courses: { key: ["id"], authored: ["created_by", "updated_by", "archived_by", "trashed_by"] },
    enrollments: {
      key: ["id"],
      theirs: ["person_id"],
      authored: ["ended_by"],
      shown: { by: enrollmentsSection.name },
      unique: [["person_id", "course_id"]],
    },
    sections: "nobody",
    section_members: {
      key: ["section_id", "person_id"],
      theirs: ["person_id"],
      shown: { by: exportedSections.name },
    },
    assigned_activities: "nobody",
    assignees: {
      key: ["id"],
      theirs: ["assignee_id"],
      unique: [["activity_id", "assignee_id"]],
      shown: "Work assigned by name",
    },
    kept_activities: {
      key: ["id"],
      theirs: ["student_id"],
      shown: "Work kept after changing sections",
    },
    announcements: { key: ["id"], authored: ["posted_by", "updated_by"] },
    announcement_reads: {
      key: ["announcement_id", "person_id"],
      theirs: ["person_id"],
      shown: "Announcements read",
    },
    announcement_files: { key: ["id"], authored: ["added_by"] },
    course_images: "nobody",
    course_headings: { key: ["id"], authored: ["updated_by"] },
    course_modules: { key: ["id"], authored: ["updated_by"] },
    group_sets: { key: ["id"], authored: ["updated_by"] },
    course_groups: "nobody",
    group_members: {
      key: ["group_set_id", "person_id"],
      theirs: ["person_id"],
      shown: { by: groupsSection.name },
    },
    former_group_members: {
      key: ["id"],
      theirs: ["person_id"],
      authored: ["ended_by"],
      shown: "Former groups",
    },
    terms: { key: ["id"], authored: ["updated_by"] },
    course_defaults: "nobody",
    course_copies: { key: ["id"], authored: ["asked_by"] },
    course_links: { key: ["id"], authored: ["made_by", "revoked_by"] },
    roster_imports: { key: ["id"], authored: ["made_by", "applied_by"] },
    roster_import_rows: {
      key: ["import_id", "position"],
      theirs: ["person_id"],
      named: ["name", "email"],
      shown: "Lines of imported files",
      erase: eraseMemberImportRow,
    },
    course_roster: {
      key: ["course_id", "person_id"],
      theirs: ["person_id"],
      shown: "Last import",
    },
  },
  sections: [enrollmentsSection, groupsSection, exportedSections],
});
