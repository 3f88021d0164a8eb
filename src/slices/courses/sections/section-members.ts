/** Changes who is in a section. Work belongs to the student, so none of it moves. */

import { type Database, tablesOf } from "#engines/store/port.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { sectionsChanged } from "../events.ts";
import type { Writing } from "../groups/group-members.ts";
import type { AssignStep } from "../obligations/terms.ts";
import { keepingObligations } from "../obligations/update.ts";
import type { CoursesTables } from "../tables.ts";
import { keepSectionsOfStudents } from "./anonymous-work.ts";
import { sectionIdsByPerson, sectionsOf } from "./sections-of-people.ts";

const rowsMax = 450;

/** Puts each of these people in exactly these sections of the course. `deletedId` is a section that is being deleted. */
export async function setSections(
  step: AssignStep & Pick<Writing, "emit">,
  courseId: string,
  wanted: ReadonlyMap<string, readonly string[]>,
  deletedId?: string,
): Promise<void> {
  const tx = tablesOf<CoursesTables>(step.tx);
  const before = await sectionIdsByPerson(tx, [courseId], [...wanted.keys()]);
  const changed = [...wanted].flatMap(([personId, ids]) => {
    const [old, next] = [new Set(before.get(personId)), new Set(ids)];
    const [left, joined] = [[...old.difference(next)], [...next.difference(old)]];
    return left.length + joined.length === 0 ? [] : { personId, left, joined };
  });
  if (changed.length === 0) return;
  // Each person can also get two changes of the work that they keep.
  if (changed.reduce((sum, { left, joined }) => sum + left.length + joined.length + 2, 0) > rowsMax)
    throw invalidField("people", "That's too many changes. Select fewer people.");
  const studentIds = changed.map(({ personId }) => personId);
  const rows = changed.flatMap(({ personId, joined }) =>
    joined.map((section_id) => ({ section_id, person_id: personId, course_id: courseId })),
  );
  await keepSectionsOfStudents(step, courseId, studentIds);
  await keepingObligations(step, { courseId, studentIds, deletedId }, async () => {
    for (const { personId, left } of changed.filter(({ left }) => left.length > 0))
      await tx
        .deleteFrom("section_members")
        .where("person_id", "=", personId)
        .where("section_id", "in", left)
        .execute();
    if (rows.length > 0) await tx.insertInto("section_members").values(rows).execute();
  });
  step.emit(sectionsChanged, { courseId });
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
