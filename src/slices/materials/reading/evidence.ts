/** Reading a material to its end counts as starting on the skills that it teaches. */

import { learningEvidence } from "#contributions/evidence.ts";
import { tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import { materialRead } from "../events.ts";
import { materialSubject } from "../subjects.ts";
import type { MaterialsTables } from "../tables.ts";

export const readingEvidence = learningEvidence({
  kind: "reading",
  about: materialSubject,
  changes: [on([materialRead], ({ courseId, personId }) => ({ courseId, studentIds: [personId] }))],
  async ofStudents(database, { courseIds, studentIds }) {
    const rows = await tablesOf<MaterialsTables>(database)
      .selectFrom("material_readings")
      .select(["course_id", "material_id", "person_id", "read_at"])
      .where("course_id", "in", courseIds)
      .where("person_id", "in", studentIds)
      .execute();
    return rows.flatMap(({ course_id: courseId, material_id: id, person_id: studentId, read_at: at }) =>
      at === null
        ? []
        : { courseId, studentId, id, taskId: id, at, credit: null, shownFrom: 0, subjectId: id },
    );
  },
});
