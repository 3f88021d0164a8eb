/** The work of one student or of a class, for lists of what is due and for progress. */

import type { ContentsPosition } from "#contributions/contents.ts";
import type { Looking, School } from "#contributions/subject.ts";
import { positionOf } from "../activity/places.ts";
import { activitiesIn } from "../activity/rows.ts";
import { visibleToStudents } from "../activity/visibility.ts";
import { isDue, isProgress, kindsOf, pathsOf } from "../kind.ts";
import { loadStandings } from "./load-standings.ts";
import type { Reader, Standing } from "./standing.ts";

/** An activity, for one student. */
export interface OwnWork extends Standing {
  readonly id: string;
  readonly courseId: string;
  readonly kind: string;
  readonly title: string;
  readonly path: string;
  readonly hidesNames: boolean;
  /** Whether it takes place on its due date, so that there is nothing to submit. */
  readonly isInPerson: boolean;
  /** Whether it counts as progress. */
  readonly isProgress: boolean;
  readonly isPosted: boolean;
  readonly position: ContentsPosition | null;
}

/** The activities of these courses that students can see and have to do, by deadline. */
export async function dueActivities({ database, slices }: School, courseIds: readonly string[]) {
  const kinds = kindsOf(slices);
  const visible = await visibleToStudents(database, await activitiesIn(database, courseIds));
  return visible.flatMap((activity) => {
    const kind = kinds.get(activity.kind);
    return kind !== undefined && isDue(kind, activity) ? { kind, activity } : [];
  });
}

/** A student's work of all kinds with their standing, without what is for others or concealed from the reader. */
export async function workOfStudent(
  looking: Looking,
  question: { readonly personId: string; readonly courseIds: readonly string[]; readonly reader: Reader },
): Promise<OwnWork[]> {
  const { personId, courseIds, reader } = question;
  const due = await dueActivities(looking, courseIds);
  const activities = due.map(({ activity }) => activity);
  const standings = await loadStandings(looking, activities, { studentIds: [personId], reader });
  return due
    .map(({ kind, activity }) => ({
      ...standings(activity, personId),
      id: activity.id,
      courseId: activity.course_id,
      kind: activity.kind,
      title: activity.title,
      path: pathsOf(kind, activity).path,
      hidesNames: activity.hides_names,
      isInPerson: kind.isInPerson === true,
      isProgress: isProgress(kind),
      isPosted: activity.posted,
      position: positionOf(activity),
    }))
    .filter(({ isAssigned }) => isAssigned);
}

/** Whether this work counts when we calculate how much of their work a student has done. */
export const countsAsProgress = ({ isExcused, state }: Standing) => !isExcused && state !== "closed";

/** The figures of each student in a class, without what is graded anonymously. `unnamed` is how much that is. */
export async function workOfClass(looking: Looking, courseId: string, studentIds: readonly string[]) {
  const due = (await dueActivities(looking, [courseId])).filter(({ kind }) => isProgress(kind));
  const named = due.flatMap(({ activity }) => (activity.hides_names ? [] : activity));
  const standings = await loadStandings(looking, named, { studentIds, reader: "staff" });
  return {
    unnamed: due.length - named.length,
    of(studentId: string) {
      const all = named.map((activity) => standings(activity, studentId));
      const expected = all.filter((each) => each.isAssigned && countsAsProgress(each));
      const times = all.flatMap(({ submittedAt }) => submittedAt ?? []);
      return {
        expected: expected.length,
        submitted: expected.filter(({ isDone }) => isDone).length,
        late: expected.filter(({ isLate }) => isLate).length,
        missing: expected.filter(({ isMissing }) => isMissing).length,
        lastSubmittedAt: times.length === 0 ? null : Math.max(...times),
      };
    },
  };
}

/** For observers, because drafts are private. */
export const withoutDraft = <Work extends Pick<Standing, "state">>(work: Work): Work =>
  work.state === "draft" ? { ...work, state: "to_do" } : work;
