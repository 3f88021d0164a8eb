import { z } from "zod";
import { isLimited, manages } from "../access/course-access.ts";
import { studentIdsOf } from "../members/students.ts";
import { isCourseStaff } from "../policy.ts";
import { courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
import { SectionName } from "./section-schema.ts";
import { sectionIdsByPerson, sectionsOf } from "./sections-of-people.ts";

const Section = SectionName.extend({
  studentCount: z.int(),
  isAssisted: z.boolean().meta({ description: "Whether you are a teaching assistant in it." }),
}).meta({ id: "Section" });

/** Lists the sections of a course by name. A limited assistant only gets their own. */
export const listSections = operation({
  name: "courses.listSections",
  summary: "Lists the sections of a course.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({ items: z.array(Section) }),
  policy: isCourseStaff,
  async handle({ found: { courseId, access }, actor, db }) {
    const sections = await sectionsOf(db, courseId);
    if (sections.length === 0) return { items: [] };
    const byPerson = await sectionIdsByPerson(db, [courseId]);
    const seats = [...(await studentIdsOf(db, courseId))].flatMap((id) => byPerson.get(id) ?? []);
    const seatsBySection = Map.groupBy(seats, (id) => id);
    const assistedIds = manages(access) ? [] : (byPerson.get(changedBy(actor)) ?? []);
    return {
      items: sections
        .filter(({ sectionId }) => !isLimited(access) || byPerson.get(access.limitedId)?.includes(sectionId))
        .map((section) => ({
          ...section,
          studentCount: seatsBySection.get(section.sectionId)?.length ?? 0,
          isAssisted: assistedIds.includes(section.sectionId),
        })),
    };
  },
});
