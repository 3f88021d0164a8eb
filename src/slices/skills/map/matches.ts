/** Which skill each question and criterion tests. A task tests at most one. */
import { lookUp } from "#base/look-up.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { SkillMatchesTable, SkillsTables } from "../tables.ts";
import { currentSkillIds, skillRows } from "./skills.ts";

/** The id of the skill by the id of the task. Tasks that fit no skill are left out. */
export async function skillByTask(
  database: Database,
  courseId: string,
  kind?: SkillMatchesTable["kind"],
): Promise<Map<string, string>> {
  const rows = await tablesOf<SkillsTables>(database)
    .selectFrom("skill_matches")
    .select(["task_id", "skill_id"])
    .where("course_id", "=", courseId)
    .$if(kind !== undefined, (query) => query.where("kind", "=", kind ?? "question"))
    .orderBy("task_id")
    .execute();
  const current = currentSkillIds(await skillRows(database, courseId));
  return new Map(
    rows.flatMap(({ task_id, skill_id }) => {
      const skillId = lookUp(current, skill_id);
      return skillId === undefined ? [] : [[task_id, skillId] as const];
    }),
  );
}

/** The skill of each question in the bank, by the item's id. Archived questions and those of exams are included. */
export function skillByQuestion(database: Database, courseId: string): Promise<Map<string, string>> {
  return skillByTask(database, courseId, "question");
}
