import { z } from "zod";
import { personField } from "#kernel/access/person-field.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { rolesIn } from "../members/students.ts";
import { managesCourse } from "../policy.ts";
import { courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { requireSections, setSections } from "./section-members.ts";
import { sectionIdField, sectionsMax } from "./section-schema.ts";

const peopleMax = 50;

const Placement = z
  .strictObject({ personId: personField("the person"), sectionIds: z.array(sectionIdField).max(sectionsMax) })
  .meta({ id: "SectionsOfPerson" });

/** Replaces the sections of each person. They can have several or none, and keep their work. */
export const setSectionsOfPeople = operation({
  name: "courses.setSectionsOfPeople",
  summary: "Sets which sections students and staff are in.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField, people: z.array(Placement).min(1).max(peopleMax) }),
  output: z.object({}),
  policy: managesCourse,
  changesGrades: ({ input: { courseId, people } }) => ({
    courseId,
    studentIds: people.map(({ personId }) => personId),
  }),
  async handle(context) {
    const { courseId, people } = context.input;
    const wanted = new Map(people.map(({ personId, sectionIds }) => [personId, sectionIds]));
    if ((await rolesIn(context.tx, courseId, [...wanted.keys()])).size < wanted.size)
      throw invalidField("people", "One of these people isn't in the course.");
    await requireSections(context.tx, courseId, "people", [...wanted.values()].flat());
    await setSections(context, courseId, wanted);
    return {};
  },
});
