import type { Kysely } from "kysely";
import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { courseIdField, idField, isCourseStaff } from "#slices/courses/api.ts";
import { listMaterialOutline } from "#slices/materials/api.ts";
import { listedItems } from "#slices/question-bank/api.ts";
import { courseSkills } from "#slices/skills/api.ts";
import { Rule, RuleKind } from "../schema.ts";
import { operation, type PracticeTables } from "../tables.ts";
import { storeRule } from "./rules.ts";

const subjectsMax = 100;

/** Allowing a question never reveals an exam: `questions/availability.ts` has the last word. */
export const setRule = operation({
  name: "practice.setRule",
  summary: "Pins skills, allows questions for practice, or excludes things from practice and suggestions.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    kind: RuleKind,
    subjectIds: z.array(idField("a skill, material, question or extract")).min(1).max(subjectsMax),
    rule: Rule.nullable().default(null).meta({ description: "Null goes back to the default." }),
  }),
  output: z.object({}),
  policy: isCourseStaff,
  async handle({ input: { courseId, kind, subjectIds, rule }, tx }) {
    if (rule === "pinned" && kind !== "skill") throw invalidField("rule", "Only skills can be pinned.");
    if (rule === "allowed" && kind !== "question")
      throw invalidField("rule", "Only questions of the question bank need to be allowed.");
    const known = new Set(await knownIds(tx, courseId, kind, subjectIds));
    if (!subjectIds.every((id) => known.has(id)))
      throw new Refusal("not_found", "One of these isn't in the course. Reload the page and try again.");
    if (rule === null)
      await tx
        .deleteFrom("practice_rules")
        .where("course_id", "=", courseId)
        .where("subject_id", "in", subjectIds)
        .execute();
    else
      for (const id of subjectIds) await storeRule(tx, { course_id: courseId, subject_id: id, kind, rule });
    return {};
  },
});

async function knownIds(
  db: Kysely<PracticeTables>,
  courseId: string,
  kind: RuleKind,
  ids: readonly string[],
): Promise<Iterable<string>> {
  if (kind === "question") return (await listedItems(db, courseId, ids)).keys();
  if (kind === "skill") return (await courseSkills(db, courseId)).map(({ skillId }) => skillId);
  if (kind === "material")
    return (await listMaterialOutline(db, courseId)).map(({ materialId }) => materialId);
  const rows = await db
    .selectFrom("practice_extracts")
    .select("id")
    .where("course_id", "=", courseId)
    .where("id", "in", ids)
    .execute();
  return rows.map(({ id }) => id);
}
