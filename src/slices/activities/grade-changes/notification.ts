/** The one notification about a changed grade, for every kind of work. */

import { notification, type Occasion } from "#contributions/notifications.ts";
import type { SeenSubject, Subject } from "#contributions/subject.ts";
import { gather } from "#kernel/contributions/point.ts";
import { type EventRule, on } from "#kernel/declare/event.ts";
import { activitiesByIds } from "../activity/rows.ts";
import { activityGradeChanged } from "../events.ts";
import { activityKind, pathsOf, type StudentsGrade } from "../kind.ts";

/** Work of any kind. Each kind decides who sees it, and where. */
const anyActivity: Subject = {
  kind: "activity",
  keepsTitle: true,
  path: ({ courseId }) => `/courses/${courseId}/grades`,
  async seenBy(viewing, ids) {
    const rows = await activitiesByIds(viewing.database, ids);
    const entries = await gather(activityKind.of(viewing.slices ?? []), async (kind) => {
      const own = rows.filter((row) => row.kind === kind.about.kind);
      const seen =
        own.length === 0
          ? null
          : await kind.about.seenBy(
              viewing,
              own.map(({ id }) => id),
            );
      return own
        .filter((row) => seen?.has(row.id) && (row.posted || !kind.isOnlyColumn))
        .map((row): [string, SeenSubject] => [
          row.id,
          { title: row.title, as: { kind: row.kind, path: pathsOf(kind, row).path } },
        ]);
    });
    return new Map(entries);
  },
};

/** Makes a notification of each event. */
function toStudent({ events, read }: EventRule<StudentsGrade>): EventRule<Occasion> {
  return {
    events,
    read(event) {
      const grade = read(event);
      if (grade === null) return null;
      const { courseId, activityId: id, studentId: personId } = grade;
      return { courseId, id, to: { personId }, oncePer: event.position };
    },
  };
}

export const gradeChangedNotification = notification({
  kind: "grade_changed",
  about: anyActivity,
  when: toStudent(on([activityGradeChanged], (facts) => ({ ...facts, studentId: facts.recipientId }))),
  alsoWhen: (slices) =>
    activityKind
      .of(slices)
      .flatMap(({ changedGrades }) => (changedGrades ? toStudent(changedGrades.when) : [])),
  mail: "at_once",
  // Otherwise a grader could move a date, and view the course as each student to see whose anonymous work was late.
  isPrivate: true,
  showsWhileLocked: true,
  line: (title) => `Your grade was changed: ${title}`,
  because: "you're a student in the course",
});
