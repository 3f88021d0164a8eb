/** A student who has a make-up no longer owes the original. What that does to their total is in `#shared/grade-totals`. */

import type { School } from "#contributions/subject.ts";
import { gather } from "#kernel/contributions/point.ts";
import { everyoneElse, loadAssigned } from "#slices/courses/api.ts";
import { originalIdOf, replacementsIn } from "../activity/replacements.ts";
import { activitiesIn } from "../activity/rows.ts";
import { isVisibleToStudents, topIdOf } from "../activity/visibility.ts";
import type { ActivityRow } from "../tables.ts";
import { isStarted } from "./facts.ts";
import type { Reader, Standing } from "./standing.ts";

type StandingIn = (activityId: string, studentId: string) => Standing;

/** The standing for someone who doesn't owe the work. It's never missing, so a 0 for missing it doesn't count either. */
function notOwed(standing: Standing): Standing {
  const withoutZero = standing.isZeroForMissing && {
    hundredths: null,
    isOverride: false,
    isZeroForMissing: false,
    isReleased: false,
    earlierHundredthsMax: null,
    isDone: standing.isExcused,
  };
  return { ...standing, isMissing: false, hasNoPaper: false, missingAfter: null, ...withoutZero };
}

/** Work that a make-up replaces is like excused work. What the student has done in it stays. */
function madeUp(standing: Standing, makeUpId: string): Standing {
  if (standing.isExcused) return standing;
  const own = notOwed(standing);
  const state = own.isDone || own.isInProgress ? own.state : "excused";
  return { ...own, state, isExcused: true, isDone: true, makeUpId };
}

/** No one owes a make-up that is for the whole class. */
function optional(standing: Standing): Standing {
  const state = standing.state === "missing" || standing.isZeroForMissing ? "closed" : standing.state;
  return { ...notOwed(standing), state, isOptional: true };
}

/** The make-ups that have a column and count, newest first. */
async function makeUpsIn(school: School, courseIds: readonly string[]) {
  const all = await activitiesIn(school.database, courseIds);
  const hasColumn = async (row: ActivityRow) =>
    (await isVisibleToStudents(school.database, row)) || isStarted(school, row);
  const byCourse = Map.groupBy(all, (row) => row.course_id);
  const makeUps = await gather([...byCourse.values()], (rows) =>
    gather([...replacementsIn(rows)], async ([id, replacement]) => {
      const [row, original] = [id, originalIdOf(replacement)].map((one) =>
        rows.find((each) => each.id === one),
      );
      if (!row?.in_total || original === undefined) return [];
      return (await hasColumn(row)) ? [{ row, original, isOriginalThere: await hasColumn(original) }] : [];
    }),
  );
  return makeUps.sort((one, other) => (one.row.id < other.row.id ? 1 : -1));
}

/**
 * What make-ups need for the standings in `activities`. `related` is the work whose standings must be loaded too.
 * `apply` turns standings without make-ups into those with them.
 */
export async function loadMakeUps(
  school: School,
  activities: readonly ActivityRow[],
  { reader, studentIds }: { readonly reader: Reader; readonly studentIds: readonly string[] },
): Promise<{ readonly related: readonly ActivityRow[]; apply(before: StandingIn): StandingIn }> {
  const courseIds = [
    ...new Set(activities.flatMap((row) => (row.graded || row.parent_id !== null ? row.course_id : []))),
  ].sort();
  const makeUps = courseIds.length === 0 ? [] : await makeUpsIn(school, courseIds);
  if (makeUps.length === 0) return { related: [], apply: (before) => before };
  const assigned = await loadAssigned(school.database, courseIds, studentIds);
  const byOriginal = Map.groupBy(
    makeUps.filter(({ isOriginalThere }) => isOriginalThere),
    ({ original }) => original.id,
  );
  const byId = new Map(makeUps.map((each) => [each.row.id, each]));
  // A peer review goes with the work that it follows, and can have a make-up of its own.
  const followedIds = new Map(
    activities.map((row) => [row.id, row.due_after_ms === null ? row.id : topIdOf(row)]),
  );

  function isUntaken(row: ActivityRow, studentId: string, standing: Standing): boolean {
    const { isSubmitted, hundredths, isZeroForMissing } = standing;
    const hasGrade = hundredths !== null && !isZeroForMissing;
    // Counts treat an anonymous make-up as not taken. Otherwise the original's counts would tell who has submitted it.
    const hasTaken = (isSubmitted || hasGrade) && !(reader === "counter" && row.hides_names);
    const id = topIdOf(row);
    return (assigned.isFor(id, everyoneElse) || assigned.isOptional(id, studentId)) && !hasTaken;
  }

  const apply =
    (before: StandingIn): StandingIn =>
    (id, studentId) => {
      const standing = before(id, studentId);
      const own = byId.get(id);
      if (own !== undefined && isUntaken(own.row, studentId, standing)) return optional(standing);
      // No one owes the peer review of a make-up that they didn't have to take.
      const followed = own === undefined ? byId.get(followedIds.get(id) ?? id) : undefined;
      if (
        followed &&
        [before(followed.row.id, studentId), standing].every((each) =>
          isUntaken(followed.row, studentId, each),
        )
      )
        return optional(standing);
      const isTheirs = (each: Standing) => each.isAssigned || each.hundredths !== null;
      const originalIds =
        own === undefined ? [id, followedIds.get(id) ?? id, followed?.original.id ?? id] : [own.original.id];
      const counting = originalIds
        .flatMap((originalId) => byOriginal.get(originalId) ?? [])
        .find(({ row, original }) => {
          const theirs = before(row.id, studentId);
          const hasBoth = isTheirs(theirs) && isTheirs(before(original.id, studentId));
          return hasBoth && !theirs.isExcused && !isUntaken(row, studentId, theirs);
        });
      return counting === undefined || counting === (own ?? followed)
        ? standing
        : madeUp(standing, counting.row.id);
    };
  return { related: makeUps.flatMap(({ row, original }) => [row, original]), apply };
}
