import { z } from "zod";
import { courseIdField, isCourseStaff, shownModuleIds } from "#slices/courses/api.ts";
import { listMaterialOutline } from "#slices/materials/api.ts";
import { SkillMaterial, SkillSummary } from "../schema.ts";
import { operation } from "../tables.ts";
import { splitOrigin, splitPoints } from "./sections.ts";
import { skillMaterials } from "./skill-materials.ts";
import { courseSkills, moduleTitles, skillRows } from "./skills.ts";

const NamedChoice = z.object({ id: z.string(), title: z.string() }).meta({ id: "SkillMapChoice" });

const MappedSkill = SkillSummary.extend({
  version: z.int(),
  isInHiddenModule: z.boolean(),
  materials: z.array(SkillMaterial),
  sections: z.array(NamedChoice).meta({ description: "Where it can be split." }),
  questions: z.int().meta({ description: "How many questions of the bank test it." }),
}).meta({ id: "MappedSkill" });

export const getSkillMap = operation({
  name: "skills.getSkillMap",
  summary: "Returns the skills of a course with their prerequisites, in the order of its outline.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    skills: z.array(MappedSkill),
    removed: z.array(NamedChoice).meta({ description: "Skills that can be restored." }),
    modules: z.array(NamedChoice),
    materials: z.array(NamedChoice),
    isUpdating: z
      .boolean()
      .meta({ description: "Whether recent changes to the course are still to be read." }),
  }),
  policy: isCourseStaff,
  async handle({ input: { courseId }, db }) {
    const rows = await skillRows(db, courseId);
    const versions = new Map(rows.map(({ id, version }) => [id, version]));
    const sections = new Map(rows.map((row) => [row.id, splitPoints(row)]));
    const outline = await listMaterialOutline(db, courseId);
    const shown = new Set(["", ...(await shownModuleIds(db, courseId))]);
    const counts = await db
      .selectFrom("skill_matches")
      .select(({ fn }) => ["skill_id", fn.countAll().as("count")])
      .where("course_id", "=", courseId)
      .where("kind", "=", "question")
      .groupBy("skill_id")
      .execute();
    const questions = new Map(counts.map((row) => [row.skill_id, Number(row.count)]));
    const waiting = await db
      .selectFrom("skill_updates")
      .select("due_at")
      .where("course_id", "=", courseId)
      .where("kind", "=", "skills")
      .executeTakeFirst();
    return {
      skills: (await courseSkills(db, courseId)).map(({ sources, prerequisiteIds, ...skill }) => ({
        ...skill,
        prerequisiteIds: [...prerequisiteIds],
        version: versions.get(skill.skillId) ?? 1,
        isInHiddenModule: !shown.has(skill.moduleId),
        materials: skillMaterials(courseId, sources, outline),
        sections: (sections.get(skill.skillId) ?? []).map((each) => ({
          id: splitOrigin(each),
          title: each.name,
        })),
        questions: questions.get(skill.skillId) ?? 0,
      })),
      removed: rows.filter((row) => row.removed_at !== null).map(({ id, title }) => ({ id, title })),
      modules: [...(await moduleTitles(db, courseId, { drafts: true }))].map(([id, title]) => ({
        id,
        title,
      })),
      materials: outline.map(({ materialId: id, title }) => ({ id, title })),
      isUpdating: waiting !== undefined,
    };
  },
});
