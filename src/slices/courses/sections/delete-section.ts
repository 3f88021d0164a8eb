import { z } from "zod";
import { managesCourseOfSection } from "../members/member-policy.ts";
import { operation } from "../tables.ts";
import { setSections } from "./section-members.ts";
import { sectionIdField } from "./section-schema.ts";
import { sectionIdsByPerson } from "./sections-of-people.ts";

/** Its links still lead to the course. Its limited assistants stay limited, even if they have no section left. */
export const deleteSection = operation({
  name: "courses.deleteSection",
  summary: "Deletes a section. Its people stay in the course and keep their work.",
  kind: "command",
  input: z.strictObject({ sectionId: sectionIdField }),
  output: z.object({}),
  policy: managesCourseOfSection,
  async handle(context) {
    const { tx } = context;
    const { id, course_id: courseId } = context.found.row;
    const members = [...(await sectionIdsByPerson(tx, [courseId]))].filter(([, ids]) => ids.includes(id));
    const remaining = new Map(
      members.map(([personId, ids]) => [personId, ids.filter((each) => each !== id)]),
    );
    await setSections(context, courseId, remaining, id);
    await tx
      .updateTable("course_links")
      .set({ section_id: null })
      .where("course_id", "=", courseId)
      .where("section_id", "=", id)
      .execute();
    await tx.deleteFrom("sections").where("id", "=", id).execute();
    return {};
  },
});
