/** The declared tables match their migrations, and list every personal column. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { changedSinceRelease } from "#app/migrations/released.ts";
import { slices as product } from "#app/slices.ts";
import type { Table } from "#kernel/declare/table.ts";
import { migrations } from "#kernel/migrations.ts";
import { differenceOf } from "#kernel/schema/difference.ts";
import { kernelTables } from "#kernel/tables.ts";
import { talksSlice } from "../all-slices/talks/slice.ts";

/** People copy the example from docs/design/recipes.md, so it must pass too. */
const slices = [...product, talksSlice];

/** Columns that sound personal. If one is not marked as personal, it needs a reason here. */
const soundsPersonal =
  /(^|_)(name|email|address|agent|device|phone|birth|note|body|feedback|title|instructions|place|join_code)(_|$)/;
const notPersonal: Readonly<Record<string, string>> = {
  "outbound_deliveries.address": "of a server",
  "school.name": "the school's own name",
  "sessions.is_new_device": "yes or no",
  "sign_in_challenges.device_id": "an id, gone after ten minutes",
  "assignment_graders.place": "first or second grader",
  "provisional_grades.place": "first or second grader",
  "subscriber_cursors.name": "the name of a subscriber",
  "identity_providers.name": "the name on a sign-in button",
  "lti_tools.name": "what a tool is called",
  "lti_platforms.name": "what an LMS is called",
  "lti_platforms.trusts_email": "yes or no",
  "lti_contexts.title": "what a course is called",
  "roster_syncs.file_name": "the school's roster",
  "language_model_servers.name": "the name of a model",
  "language_model_requests.name": "the name of a model",
  "jobs.name": "the name of a kind of job",
  "conversions.name": "the name of a part of a migration",
  "part_deductions.title": "a kind of mistake, for any student",
  "courses.title": "what a course is called",
  "grade_imports.file_name": "a course's file of grades",
  "item_imports.file_name": "course content",
  "item_import_lines.title": "course content",
  "item_import_lines.place": "its place in the file",
  "terms.name": "what a term is called",
  "terms.name_key": "what a term is called",
  "course_headings.title": "course content",
  "course_modules.title": "course content",
  "courses.join_code": "a course's code, no person's",
  "courses.join_code_off": "whether a course's code is off",
  "course_roster.group_name": "what a group is called",
  "roster_import_rows.group_name": "what a group is called",
  "calendar_events.title": "course content",
  "ai_grading_tasks.title": "course content",
  "calendar_events.place": "where a course takes place",
  "calendar_events.note": "course content",
  "course_imports.file_name": "course content",
  "course_imports.title": "course content",
  "course_import_lines.title": "course content",
  "course_import_lines.place": "its module",
  "scorm_packages.file_name": "course content",
  "websites.title": "course content",
  "web_pages.title": "course content",
  "web_pages.file_name": "course content",
  "web_pages.text": "course content",
  "web_pages.author": "a byline that the website has published",
  "slide_decks.title": "course content",
  "slides.title": "course content",
  "slide_images.file_name": "course content",
  "group_sets.name": "what groups are called",
  "group_sets.name_key": "what groups are called",
  "sections.name": "what a section is called",
  "sections.name_key": "what a section is called",
  "course_groups.name": "what a group is called",
  "course_groups.name_key": "what a group is called",
  "materials.title": "course content",
  "item_generations.title": "course content",
  "items.title": "course content",
  "course_images.file_name": "always image, and its ending",
  "item_images.file_name": "always image, and its ending",
  "materials.place": "its place in the contents",
  "materials.file_name": "course content",
  "materials.revision_note": "course content",
  "material_revisions.file_name": "course content",
  "material_revisions.note": "course content",
  "material_page_images.file_name": "course content",
  "material_captions.file_name": "course content",
  "activities.place": "its place in the contents",
  "activities.title": "course content",
  "review_files.file_name": "always submission, its number and its ending",
  "skills.title": "course content",
  "practice_extracts.place": "its place in a material",
  "practice_card_drafts.place": "its place in a material",
  "chat_rooms.name": "what a room is called",
  "live_class_files.file_name": "course content",
  "surveys.description": "course content",
  "paper_exams.name_box": "where on the page names are written",
  "paper_files.name": "what the file is to its exam or page",
  "paper_files.file_name": "only a paper's PDF is named after its student, and it's erased with the paper",
  "paper_stacks.title": "the name of a file of scans; a student's own is erased with their paper",
  "problem_sheets.title": "course content",
  "autograder_files.name": "what the file is to its assignment",
  "autograder_files.file_name": "course content",
  "problem_files.name": "what the file is to its sheet",
  "problem_files.file_name": "course content",
  "live_classes.title": "course content",
  "live_classes.description": "course content",
  "quizzes.instructions": "course content",
  "paper_exams.instructions": "course content",
  "quizzes.feedback_mode": "a setting",
  "grade_categories.title": "course content",
  "assignments.instructions": "course content",
  "assignment_attachment_versions.file_name": "course content",
  "cluster_nodes.name": "the name of a machine",
  "encryption_progress.name": "the name of a table",
  "school_move.place": "the address of a database",
  "submission_files.place": "its place among the files of an attempt",
};

const owners = [{ name: "kernel", tables: kernelTables, migrations }, ...slices];
const tables = owners.flatMap((owner) => Object.entries<Table>(owner.tables));

test("the migrations create the tables as they are declared", () => {
  for (const { name, tables, migrations } of owners)
    assert.deepEqual(
      differenceOf(tables, migrations),
      { changes: [], problems: [] },
      `run npm run migration -- ${name} NAME`,
    );
});

test("released migrations never change", () => {
  assert.deepEqual(changedSinceRelease(), [], "restore these, and add a new migration instead");
});

test("every personal column is on the data map", () => {
  const unmarked = tables.flatMap(([table, { columns, personal }]) =>
    Object.keys(columns)
      .filter((column) => soundsPersonal.test(column) && !personal.includes(column))
      .map((column) => `${table}.${column}`)
      .filter((name) => notPersonal[name] === undefined),
  );
  assert.deepEqual(unmarked, [], "list these under `personal`, or say in this test why they aren't");
});
