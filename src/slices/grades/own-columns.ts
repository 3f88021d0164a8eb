/** The gradebook's own columns, such as participation. They are activities whose grades are all in the gradebook's cells. */

import type { ActivityRow } from "#slices/activities/api.ts";
import { activityKind, activitySubject, saveChanges } from "#slices/activities/api.ts";
import { columnAdded, columnRemoved, columnUpdated } from "./events.ts";

export const columnSubject = activitySubject("grade_column", ({ courseId }) => `/courses/${courseId}/grades`);

export const ownColumns = activityKind({
  about: columnSubject,
  dates: [],
  isOnlyColumn: true,
  async update(command, row, changes) {
    await saveChanges(command, row, changes);
    command.emit(columnUpdated, { columnId: row.id, courseId: row.course_id });
  },
  announce: ({ emit }, { id: columnId, course_id: courseId }, what) =>
    emit(what === "deleted" ? columnRemoved : columnAdded, { columnId, courseId }),
});

export const isOwnColumn = ({ kind }: ActivityRow) => kind === columnSubject.kind;
