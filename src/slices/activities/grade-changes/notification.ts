/** The one notification about a changed grade, for every kind of work. */

import { notification, type Occasion } from "#contributions/notifications.ts";
import type { Subject } from "#contributions/subject.ts";
import { type EventRule, on } from "#kernel/declare/event.ts";
import { activitiesByIds } from "../activity/rows.ts";
import { knownTo } from "../activity/visibility.ts";
import { activityGradeChanged } from "../events.ts";
import { activityKind, kindOf, pathsOf, type StudentsGrade } from "../kind.ts";

/** Work of any kind whose grades students see. */
export const anyActivity: Subject = {
  kind: "activity",
  keepsTitle: true,
  path: ({ courseId }) => `/courses/${courseId}/grades`,
  async seenBy(viewing, ids) {
    const { database, slices } = viewing;
    const posted = (await activitiesByIds(database, ids)).filter((row) => row.posted);
    return new Map(
      (await knownTo(viewing, posted)).map((row) => [
        row.id,
        {
          title: row.title,
          ...(slices && { as: { kind: row.kind, path: pathsOf(kindOf(slices, row), row).path } }),
        },
      ]),
    );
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
  line: (title) => `Your grade was changed: ${title}`,
  because: "you're a student in the course",
});
