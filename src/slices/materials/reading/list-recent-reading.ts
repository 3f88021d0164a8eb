import { z } from "zod";
import type { StartedQuestion } from "#contributions/reading.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Person } from "#kernel/declare/actor.ts";
import { signedIn } from "#kernel/declare/policy.ts";
import { courseIdField, coursesOf } from "#slices/courses/api.ts";
import { seenOf } from "../contents/open-materials.ts";
import { Material } from "../schema.ts";
import { type MaterialsTables, operation } from "../tables.ts";

const recentMax = 10;
/** How many to check for those that are still open and unfinished. */
const lookedAtMax = 50;

/** Lists what the person has started to read and can still open, latest first. */
export const listRecentReading = operation({
  name: "materials.listRecentReading",
  summary: "Lists what you've been reading, latest first.",
  kind: "read",
  input: z.strictObject({
    courseId: courseIdField.optional(),
    limit: z
      .int()
      .min(1)
      .max(recentMax)
      .default(3)
      .meta({ description: `The number of results, 1 to ${recentMax}.` }),
  }),
  output: z.object({ items: z.array(Material) }),
  policy: signedIn,
  async handle({ input, actor, db, now, slices }) {
    if (actor.kind !== "person") return { items: [] };
    const mine = (await coursesOf(db, actor)).map(({ courseId }) => courseId);
    const courseIds = input.courseId === undefined ? mine : mine.filter((id) => id === input.courseId);
    return { items: await recentReading(db, actor, { courseIds, limit: input.limit, now, slices }) };
  },
});

/** What the person has started to read in these courses, latest first. */
export async function recentReading(
  database: Database,
  actor: Person,
  { courseIds, limit, now, slices }: Omit<StartedQuestion, "actor">,
): Promise<Material[]> {
  if (courseIds.length === 0) return [];
  const db = tablesOf<MaterialsTables>(database);
  const rows = await db
    .selectFrom("material_readings")
    .innerJoin("materials", "materials.id", "material_readings.material_id")
    .selectAll("materials")
    .where("material_readings.person_id", "=", actor.personId)
    .where("material_readings.course_id", "in", courseIds)
    .where("material_readings.read_at", "is", null)
    .where("materials.removed_at", "is", null)
    .orderBy("material_readings.opened_at", "desc")
    .limit(lookedAtMax)
    .execute();
  return (await seenOf(db, actor, rows, now, slices))
    .filter(({ locks }) => locks.length === 0)
    .sort((one, other) => (other.myReading?.openedAt ?? 0) - (one.myReading?.openedAt ?? 0))
    .slice(0, limit);
}
