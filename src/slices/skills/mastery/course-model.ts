/** What the fold needs besides evidence: the school's weights and the course's difficulties. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { activeVersion } from "#slices/predictions/api.ts";
import { difficultiesOf } from "../model/difficulty.ts";
import { tracingModel } from "../model/tracing-model.ts";
import type { SkillsTables } from "../tables.ts";
import type { MasteryModel } from "./fold.ts";

export async function loadCourseModel(database: Database, courseId: string): Promise<MasteryModel> {
  const row = await tablesOf<SkillsTables>(database)
    .selectFrom("skill_courses")
    .select("counts")
    .where("course_id", "=", courseId)
    .executeTakeFirst();
  const counts = row?.counts ?? {};
  const { parameters: weights } = await activeVersion(database, tracingModel);
  return { weights, difficulties: difficultiesOf(new Map(Object.entries(counts))) };
}
