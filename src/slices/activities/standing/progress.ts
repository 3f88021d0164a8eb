/** Tells the courses slice what students have begun and when it's due, so that a change of sections or groups takes nothing from them. */

import { hasPassed } from "#base/time.ts";
import { gradeKey } from "#contributions/grades.ts";
import type { School } from "#contributions/subject.ts";
import { type OwedWork, workProgress } from "#contributions/work-limits.ts";
import { gather } from "#kernel/contributions/point.ts";
import { activitiesByIds, activitiesIn, allActivitiesIn } from "../activity/rows.ts";
import { extensionsIn } from "../extensions/extensions.ts";
import { kindOf } from "../kind.ts";
import type { ActivityRow } from "../tables.ts";
import { deadlineOf, settableDates, shownDates, termsOf, usualDates } from "./dates.ts";
import { factsOfGroups, isStarted, loadFacts } from "./facts.ts";
import { loadStandings } from "./load-standings.ts";
import { noFacts } from "./standing.ts";

const hidesWhoStarted = async (school: School, row: ActivityRow) =>
  row.hides_names && isStarted(school, row, { withDrafts: true });

export const progressOfWork = workProgress({
  activitiesIn: (database, courseId) => allActivitiesIn(database, [courseId]),
  async owedWork(school, { courseId, ids, studentIds, groupIds }) {
    const activities = (await allActivitiesIn(school.database, [courseId])).filter(({ id }) => ids.has(id));
    const extensions = Map.groupBy(await extensionsIn(school.database, [courseId]), (row) => row.owner_id);
    const rows = await loadFacts(school, activities, [...studentIds, ...groupIds]);
    const facts = new Map(rows.map((row) => [gradeKey(row.activity_id, row.owner_id), row]));
    const ofGroups = await factsOfGroups(school, activities, groupIds);
    const submitted = new Set(ofGroups.map((row) => gradeKey(row.activity_id, row.group_id ?? "")));
    return gather(activities, async (row): Promise<OwedWork[]> => {
      const kind = kindOf(school.slices, row);
      const work: OwedWork = {
        ...row,
        // Staff match papers with students, so they know who has one.
        isStartSecret: !kind.isInPerson && (await hidesWhoStarted(school, row)),
        progressOf(ownerId) {
          const key = gradeKey(row.id, ownerId);
          const own = facts.get(key) ?? noFacts;
          const isSubmitted = own.is_submitted || own.hundredths !== null || submitted.has(key);
          return { isInProgress: own.is_in_progress, isSubmitted, groupId: own.group_id };
        },
        hasExtension: (ownerId) =>
          extensions.get(ownerId)?.some(({ scope_id }) => scope_id === row.id) === true,
        deadlineOf(assigned, ownerIds) {
          const granted = ownerIds.flatMap((id) => extensions.get(id) ?? []);
          return row.published
            ? deadlineOf(shownDates(kind, row, termsOf(kind, row, assigned, granted).dates))
            : null;
        },
      };
      return [work];
    });
  },
  async hidesWhoStarted(school, id) {
    const [row] = await activitiesByIds(school.database, [id]);
    return row !== undefined && hidesWhoStarted(school, row);
  },
  async startedAnonymousIds(school, courseId) {
    const all = await allActivitiesIn(school.database, [courseId]);
    return gather(all, async (row) => ((await hidesWhoStarted(school, row)) ? [row.id] : []));
  },
  async unfinishedWork(looking, { courseId, groupSetId, personId }) {
    const all = await activitiesIn(looking.database, [courseId]);
    const ofSet = all.filter((row) => row.group_set_id === groupSetId);
    const standings = await loadStandings(looking, ofSet, { studentIds: [personId], reader: "own" });
    const isAhead = (at: number | null) => at === null || !hasPassed(at, looking.now);
    return ofSet.find((row) => {
      const own = standings(row, personId);
      return own.isInProgress ? isAhead(own.closesAt) : own.isSubmitted && isAhead(deadlineOf(own));
    })?.title;
  },
  async mainDates({ database, slices }, courseId, id) {
    const [row] = await activitiesByIds(database, [id]);
    return row?.course_id === courseId ? usualDates(kindOf(slices, row), row, undefined) : undefined;
  },
  async settableDates({ database, slices }, id) {
    const [row] = await activitiesByIds(database, [id]);
    return row && settableDates(kindOf(slices, row), row);
  },
});
