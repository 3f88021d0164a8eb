/** How sections are copied with their course, and exported with a person. */
import { coursePartFor } from "#kernel/declare/course-life.ts";
import { personSectionFor } from "#kernel/declare/person-life.ts";
import type { CoursesTables } from "../tables.ts";

/** A copy has the sections without their people, so that the next roster fills them by name. */
export const sectionRows = coursePartFor<CoursesTables>()({
  choice: "sections",
  rowsEach: 1,
  read: async ({ db, courseId }) =>
    db.selectFrom("sections").selectAll().where("course_id", "=", courseId).orderBy("id").execute(),
  idOf: (row) => row.id,
  async write({ tx, courseId, newIdOf }, rows) {
    for (const row of rows)
      await tx
        .insertInto("sections")
        .values({ ...row, id: newIdOf(row.id), course_id: courseId })
        .execute();
  },
});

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
