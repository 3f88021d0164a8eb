/** How sections are copied with their course, and exported with a person. */

import { dependentItems } from "#contributions/portable.ts";
import { tablesOf } from "#engines/store/port.ts";
import { coursePartFor } from "#kernel/declare/course-life.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { personSectionFor } from "#kernel/declare/person-life.ts";
import { rowSchema } from "#kernel/schema/row-schema.ts";
import { foldKey } from "../course/keys.ts";
import type { CoursesTables } from "../tables.ts";
import { coursesTables } from "../tables.ts";
import { deleteSomeOfSection } from "./delete-section.ts";
import { sectionNameField, sectionsMax } from "./section-schema.ts";

/** A copy has the sections without their people, so that the next roster fills them by name. */
export const sectionRows = coursePartFor<CoursesTables>()({
  choice: "sections",
  rowsEach: 1,
  read: async ({ db, courseId }) =>
    db.selectFrom("sections").selectAll().where("course_id", "=", courseId).orderBy("id").execute(),
  idOf: (row) => row.id,
  portable: {
    name: "section",
    schema: rowSchema(coursesTables.sections, { name: sectionNameField }),
    max: sectionsMax,
    needsInstructor: true,
    nameOf: (row) => foldKey(row.name),
    titleOf: (row) => row.name,
    path: ({ courseId }) => `/courses/${courseId}/people`,
    adapt: (_step, row) => ({ ...row, name_key: foldKey(row.name) }),
    async remove(step, id) {
      const members = step.tx.selectFrom("section_members").select("person_id").where("section_id", "=", id);
      if (await members.limit(1).executeTakeFirst())
        throw new Refusal("failed_precondition", "People have joined it.");
      await deleteSomeOfSection(step, step.courseId, id);
    },
  },
  async write({ tx, courseId, newIdOf }, rows) {
    for (const row of rows)
      await tx
        .insertInto("sections")
        .values({ ...row, id: newIdOf(row.id), course_id: courseId })
        .execute();
  },
});

/** What is assigned to a section. */
export const workOfSection = dependentItems((database, { courseId, id }) =>
  tablesOf<CoursesTables>(database)
    .selectFrom("assignees")
    .select("activity_id as id")
    .where("course_id", "=", courseId)
    .where("assignee_id", "=", id)
    .execute(),
);

export const exportedSections = personSectionFor<CoursesTables>()({
  name: "sections",
  title: "Sections",
  async page({ db, personId }, { limit, offset }) {
    const rows = await db
      .selectFrom("section_members")
      .innerJoin("sections", "sections.id", "section_members.section_id")
      .select(["sections.course_id as course_id", "sections.name as section"])
      .where("person_id", "=", personId)
      .orderBy("sections.id")
      .limit(limit)
      .offset(offset)
      .execute();
    return { rows };
  },
});
