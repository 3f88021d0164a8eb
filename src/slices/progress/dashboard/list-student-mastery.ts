import { z } from "zod";
import { foldText } from "#base/folding.ts";
import { pageFields, pageOf, pageOfList } from "#kernel/declare/paging.ts";
import { courseIdField, sectionFilterField, visibleStudents } from "#slices/courses/api.ts";
import { namesOf } from "#slices/identity/api.ts";
import { classMastery, type MasteryLevel } from "#slices/skills/api.ts";
import { seesEverybodysProgress } from "../policy.ts";
import { operation } from "../tables.ts";
import { MasteryOfStudent, skillsShownMax } from "./schema.ts";

/** Lists students with their level in each skill, for a heat map. */
export const listStudentMastery = operation({
  name: "progress.listStudentMastery",
  summary:
    "Lists the students of a course with their level in each skill, students who need most practice first.",
  kind: "read",
  cost: "heavy",
  input: z.strictObject({
    courseId: courseIdField,
    sectionId: sectionFilterField,
    moduleId: z
      .string()
      .max(64)
      .optional()
      .meta({ description: "Only the skills of this module. Empty for the general contents." }),
    search: z.string().max(100).default("").meta({ description: "Part of a name." }),
    ...pageFields,
  }),
  output: pageOf(MasteryOfStudent).extend({
    skills: z.array(z.object({ skillId: z.string(), title: z.string() }).meta({ id: "SkillColumn" })).meta({
      description: `The first ${skillsShownMax} skills that any student has started, in the order of the outline.`,
    }),
  }),
  policy: seesEverybodysProgress,
  async handle({ input, found, db }) {
    const among = await visibleStudents(db, found, input.sectionId);
    const { skills: all, students } = await classMastery(db, input.courseId, among);
    const started = new Set([...students.values()].flatMap((own) => [...own.keys()]));
    const skills = all
      .filter(({ skillId, moduleId }) => started.has(skillId) && (input.moduleId ?? moduleId) === moduleId)
      .slice(0, skillsShownMax)
      .map(({ skillId, title }) => ({ skillId, title }));
    const nameOf = await namesOf(db, students.keys());
    const search = foldText(input.search.trim());
    const rows = [...students]
      .map(([personId, own]) => {
        const levels = skills.map(({ skillId }) => own.get(skillId)?.level ?? "not_started");
        const atLevel = (level: MasteryLevel) => levels.filter((each) => each === level).length;
        return {
          item: { student: { personId, name: nameOf(personId) }, levels },
          key: `${foldText(nameOf(personId))} ${personId}`,
          lead: atLevel("mastered") - atLevel("needs_practice"),
        };
      })
      .filter(({ item }) => foldText(item.student.name).includes(search))
      .sort((one, other) => one.lead - other.lead || (one.key < other.key ? -1 : 1))
      .map(({ item }) => item);
    return { ...pageOfList(rows, input), skills };
  },
});
