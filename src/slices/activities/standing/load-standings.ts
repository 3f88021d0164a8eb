/** Loads what standings depend on, in the same few statements for any number of courses, activities and students. */

import { present } from "#base/assert.ts";
import { gradebookFacts } from "#contributions/gradebook.ts";
import { gradeKey } from "#contributions/grades.ts";
import type { Asking, Looking } from "#contributions/subject.ts";
import { loadAfterClosing } from "#kernel/access/result-hold.ts";
import { isLookedAs } from "#kernel/access/view.ts";
import { forecastFor, type JobForecast } from "#kernel/contributions/grade-changes.ts";
import { gather } from "#kernel/contributions/point.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { changedBy, courseTimeZone, loadAssigned, loadOwed } from "#slices/courses/api.ts";
import { topIdOf, withParents } from "../activity/visibility.ts";
import { extensionsIn } from "../extensions/extensions.ts";
import { kindsOf } from "../kind.ts";
import type { ActivityRow, Facts, FactsRow } from "../tables.ts";
import { closedForAllAt, datesOfAll, shownFrom, termsOf } from "./dates.ts";
import { loadFacts, namedOwnersMax } from "./facts.ts";
import { afterLateDays, coursesWithLateDays } from "./late-days.ts";
import { loadMakeUps } from "./make-ups.ts";
import type { Reader, Situation, Standing } from "./standing.ts";
import { noFacts, standingOf } from "./standing.ts";

export interface StandingsQuestion {
  readonly studentIds: readonly string[];
  readonly reader: Reader;
  /** Shows the standings as they will be once a job has done this. */
  readonly forecast?: JobForecast | undefined;
  /** Shows the standings as they would be in another situation, such as after a late attempt. */
  suppose?(situation: Situation, studentId: string): Situation;
}

/** Returns a function that gives the standing of each of the students in each of the activities. */
export async function loadStandings(
  looking: Looking,
  activities: readonly ActivityRow[],
  { studentIds, reader, suppose, forecast }: StandingsQuestion,
): Promise<(activity: Pick<ActivityRow, "id">, studentId: string) => Standing> {
  const { database, slices, now } = looking;
  const kinds = kindsOf(slices);
  const asked = studentIds.length === 0 ? [] : activities;
  // Counts don't depend on points.
  const lateDays = await coursesWithLateDays(looking, reader === "counter" ? [] : asked);
  const related = [...lateDays.values()].flatMap((course) => course.activities);
  const makeUps = await loadMakeUps(looking, asked, { reader, studentIds });
  const byId = await withParents(database, [...makeUps.related, ...related, ...asked]);
  const all = [...byId.values()];
  const courseIds = [...new Set(all.map((row) => row.course_id))].sort();
  const extensions = Map.groupBy(await extensionsIn(database, courseIds), (row) => row.owner_id);
  // Grades that wait for the last student depend on the sections of everyone with an extension.
  const isWaitingForAll = all.some((row) => row.grade_release === "after_close");
  const assigned = await loadAssigned(database, courseIds, [
    ...studentIds,
    ...(isWaitingForAll ? extensions.keys() : []),
  ]);
  const afterClosing = isWaitingForAll ? await loadAfterClosing(database) : undefined;
  const owedBy = await loadOwed(database, all, studentIds);
  const shared = all.filter((row) => row.group_set_id !== null);
  const groupIds = shared.flatMap((row) => studentIds.flatMap((id) => owedBy(row, id).groupId ?? []));
  const factRows = await loadFacts(looking, all, [...studentIds, ...new Set(groupIds)]);
  const facts = new Map<string, Facts>(
    factRows.map((row) => [gradeKey(row.activity_id, row.owner_id), withForecast(row, forecast)]),
  );
  const cellRows = await gather(courseIds.length === 0 ? [] : gradebookFacts.of(slices), (gradebook) =>
    gradebook.cells(database, {
      courseIds,
      studentIds: studentIds.length > namedOwnersMax ? null : studentIds,
    }),
  );
  const cells = new Map(cellRows.map((cell) => [gradeKey(cell.column_id, cell.student_id), cell]));
  for (const cell of forecast && "cells" in forecast ? forecast.cells : [])
    cells.set(gradeKey(cell.column_id, cell.student_id), {
      ...cell,
      hundredths_max: null,
      is_for_missing: false,
      is_held: cells.get(gradeKey(cell.column_id, cell.student_id))?.is_held ?? true,
      shown_at: null,
      lock: cells.get(gradeKey(cell.column_id, cell.student_id))?.lock ?? null,
      version: 1,
    });
  const deducting = new Set(all.flatMap((row) => (row.late_policy === "none" ? [] : row.course_id)));
  const timeZones = new Map(
    await gather([...deducting].sort(), async (id) => [[id, await courseTimeZone(database, id)] as const]),
  );

  const prepared = new Map(
    all.map((activity) => {
      const kind = present(kinds.get(activity.kind), "the kind of an activity is declared");
      const closedAt = () =>
        closedForAllAt(
          datesOfAll(kind, activity, assigned, extensions),
          present(afterClosing, "a grade waits for it"),
        );
      const common = termsOf(kind, activity, [], []);
      const shown = shownFrom(activity.grade_release, activity, closedAt);
      return [activity.id, { kind, activity, common, shown }];
    }),
  );

  function standingIn(id: string, studentId: string, asReader: Reader): Standing {
    const { kind, activity, common, shown } = present(prepared.get(id), "its standings were loaded");
    const { group_set_id: setId, parent_id: parentId } = activity;
    const owed = owedBy(activity, studentId);
    const own = facts.get(gradeKey(id, studentId)) ?? noFacts;
    const hasGroupDraft =
      owed.groupId !== null && facts.get(gradeKey(id, owed.groupId))?.is_in_progress === true;
    const situation: Situation = {
      kind,
      activity,
      termsOf(ownerId) {
        const granted = [ownerId ?? studentId, ...owed.formerGroupIds].flatMap(
          (each) => extensions.get(each) ?? [],
        );
        // Reports ask for every student and activity, and most have the same dates.
        return assigned.ids.has(id) || granted.length > 0
          ? termsOf(kind, activity, assigned.of(id, studentId, ownerId), granted)
          : common;
      },
      isAssigned: assigned.isFor(topIdOf(activity), studentId),
      ownerId: setId === null ? studentId : owed.groupId,
      // Work that follows other work is theirs once they are given something to do.
      chance: activity.due_after_ms === null ? owed : { ...owed, since: 0, enrolledSince: 0 },
      stoppedAt: owed.stoppedAt,
      facts: hasGroupDraft ? { ...own, is_in_progress: true } : own,
      cell: cells.get(gradeKey(id, studentId)),
      timeZone: timeZones.get(activity.course_id) ?? "UTC",
      shownFrom: shown,
      parent:
        parentId === null || activity.due_after_ms === null
          ? undefined
          : standingIn(parentId, studentId, asReader),
    };
    return standingOf(suppose?.(situation, studentId) ?? situation, asReader, now);
  }
  const standings = afterLateDays(
    lateDays,
    makeUps.apply((id, studentId) => standingIn(id, studentId, reader)),
  );
  return ({ id }, studentId) => standings(id, studentId);
}

/** A student's facts as a job is about to leave them. */
function withForecast(row: FactsRow, all: JobForecast | undefined): Facts {
  const forecast = forecastFor(all, row.activity_id);
  if (forecast === undefined || "cells" in forecast || forecast.activityId !== row.activity_id) return row;
  if ("isReleased" in forecast)
    return forecast.studentIds.has(row.owner_id)
      ? { ...row, released_at: forecast.isReleased ? 0 : null }
      : row;
  const points = forecast.points.get(row.owner_id);
  if (points === undefined) return row;
  if (row.partial_hundredths !== null) return { ...row, partial_hundredths: points.hundredths };
  const attempts = row.attempts?.map((each) => ({
    ...each,
    hundredths: points.attempts?.find(({ attempt }) => attempt === each.attempt)?.hundredths ?? null,
  }));
  return { ...row, hundredths: points.hundredths, attempts: attempts ?? null };
}

/** The reader for what the actor sees of their own work. People who view as a student learn nothing of anonymous work. */
export const ownReader = (actor: Actor): Reader => (isLookedAs(actor) ? "staff_as_student" : "own");

/** `loadStandings` for the actor. */
export async function ownStandings(asking: Asking, activities: readonly ActivityRow[]) {
  const personId = changedBy(asking.actor);
  const question = { studentIds: [personId], reader: ownReader(asking.actor) };
  const standings = await loadStandings(asking, activities, question);
  return (activity: Pick<ActivityRow, "id">) => standings(activity, personId);
}
