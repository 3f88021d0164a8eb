/** Which skill each question and criterion tests. A task tests at most one. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { SkillMatchesTable, SkillsTables } from "../tables.ts";
import { hasSkillTables } from "./skills.ts";

/** The id of the skill by the id of the task. Tasks that fit no skill are left out. */
export async function skillByTask(
  database: Database,
  courseId: string,
  kind?: SkillMatchesTable["kind"],
): Promise<Map<string, string>> {
  if (!(await hasSkillTables(database))) return new Map();
  const rows = await tablesOf<SkillsTables>(database)
    .selectFrom("skill_matches")
    .innerJoin("skills", "skills.id", "skill_id")
    .select(["task_id", "skills.id"])
    .where("skill_matches.course_id", "=", courseId)
    .where("removed_at", "is", null)
    .$if(kind !== undefined, (query) => query.where("kind", "=", kind ?? "question"))
    .orderBy("task_id")
    .execute();
  return new Map(rows.map(({ task_id, id }) => [task_id, id]));
}

/** The skill of each question in the bank, by the item's id. Archived questions and those of exams are included. */
export function skillByQuestion(database: Database, courseId: string): Promise<Map<string, string>> {
  return skillByTask(database, courseId, "question");
}

/** The reverse: the ids of each skill's questions, oldest first. */
export async function questionsBySkill(database: Database, courseId: string): Promise<Map<string, string[]>> {
  const matches = Map.groupBy(await skillByQuestion(database, courseId), ([, skillId]) => skillId);
  return new Map([...matches].map(([skillId, pairs]) => [skillId, pairs.map(([itemId]) => itemId)]));
}
