/** Materials as things to study, and who has opened them. */

import { studyItems } from "#contributions/study-items.ts";
import { tablesOf } from "#engines/store/port.ts";
import { isRecording } from "../captions/captions.ts";
import { openToAllStudents } from "../contents/open-materials.ts";
import { materialSubject } from "../subjects.ts";
import type { MaterialsTables } from "../tables.ts";

export const materialsToStudy = studyItems({
  about: materialSubject,
  async inCourse(database, courseId) {
    const rows = await tablesOf<MaterialsTables>(database)
      .selectFrom("materials")
      .select(["id", "media_type", "module_id", "place"])
      .where("course_id", "=", courseId)
      .where("removed_at", "is", null)
      .execute();
    return rows.map((row) => ({
      id: row.id,
      medium: isRecording(row.media_type) ? "recording" : "reading",
      position: { moduleId: row.module_id, order: row.place },
    }));
  },
  openToAll: (database, { courseId, ids, now }) =>
    openToAllStudents(database, courseId, { materialIds: ids, now }),
  async uses(database, courseId, studentIds) {
    const rows = await tablesOf<MaterialsTables>(database)
      .selectFrom("material_readings")
      .select(["material_id", "person_id", "opened_at", "read_at"])
      .where("course_id", "=", courseId)
      .where("person_id", "in", studentIds)
      .execute();
    return rows.map((row) => ({
      id: row.material_id,
      studentId: row.person_id,
      at: Math.min(row.opened_at, row.read_at ?? Infinity),
    }));
  },
});
