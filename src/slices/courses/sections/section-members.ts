/** Changes who is in a section. Work belongs to the student, so none of it moves. */
import { batchesOf } from "#base/batches.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { type AssignStep, keepingWork } from "../assign/keep-work.ts";
import type { CoursesTables } from "../tables.ts";
import { sectionIdsByPerson, sectionsOf } from "./sections-of-people.ts";

const rowsAtOnce = 500;

/** Puts each of these people in exactly these sections of the course. `deletedId` is a section that is being deleted. */
export async function setSections(
  step: AssignStep,
  courseId: string,
  wanted: ReadonlyMap<string, readonly string[]>,
  deletedId?: string,
): Promise<void> {
  const tx = tablesOf<CoursesTables>(step.tx);
  const before = await sectionIdsByPerson(tx, [courseId], [...wanted.keys()]);
  const changed = [...wanted].filter(
    ([personId, ids]) => new Set(ids).symmetricDifference(new Set(before.get(personId))).size > 0,
  );
  if (changed.length === 0) return;
  const personIds = changed.map(([personId]) => personId);
  const rows = changed.flatMap(([person_id, ids]) =>
    [...new Set(ids)].map((section_id) => ({ section_id, person_id, course_id: courseId })),
  );
  await keepingWork(step, { courseId, studentIds: personIds, deletedId }, async () => {
    await tx
      .deleteFrom("section_members")
      .where("course_id", "=", courseId)
      .where("person_id", "in", personIds)
      .execute();
    for (const batch of batchesOf(rows, rowsAtOnce))
      await tx.insertInto("section_members").values(batch).execute();
  });
}

/** Refuses the input's `field` unless all of these sections belong to the course. */
export async function requireSections(
  database: Database,
  courseId: string,
  field: string,
  ids: readonly string[],
): Promise<void> {
  const known = new Set((await sectionsOf(database, courseId)).map(({ sectionId }) => sectionId));
  if (!ids.every((id) => known.has(id))) throw invalidField(field, "This course doesn't have this section.");
}
