/** How the list of work is put together, filtered and grouped. */
import type { Activity, WorkState } from "../../../client/contract.ts";

const isIn =
  (...states: readonly WorkState[]) =>
  ({ mine }: Activity) =>
    mine !== null && states.includes(mine.state);

export const filters = {
  all: () => true,
  to_do: isIn("upcoming", "to_do", "draft"),
  submitted: isIn("submitted", "late"),
  graded: isIn("graded"),
  missing: (activity) => isIn("missing")(activity) || (activity.counts?.missing ?? 0) > 0,
  to_grade: ({ counts }) => (counts?.toGrade ?? 0) > 0,
  drafts: ({ isPublished }) => !isPublished,
  not_counted: ({ isGraded, countsInTotal }) => isGraded && !countsInTotal,
} satisfies Record<string, (activity: Activity) => boolean>;

export type Filter = keyof typeof filters;

/** A row of the list. `shown` has the facts of the part that is graded, and the menu acts on `activity`. */
export interface WorkRow {
  readonly activity: Activity;
  readonly shown: Activity;
}

/** To people, a tool's link and its only grade are one thing. Several grades of one link each keep their row. */
export function rowsOf(all: readonly Activity[], isPartOfParent: (kind: string) => boolean): WorkRow[] {
  const parts = Map.groupBy(
    all.filter(({ kind }) => isPartOfParent(kind)),
    ({ parentId }) => parentId,
  );
  const rows = all.map((activity) => {
    const [part, ...others] = parts.get(activity.activityId) ?? [];
    return { activity, part: others.length === 0 ? part : undefined };
  });
  const joined = new Set(rows.map(({ part }) => part));
  return rows
    .filter(({ activity }) => !joined.has(activity))
    .map(({ activity, part }) => {
      const { kind, title, path, isPublished } = activity;
      return { activity, shown: part ? { ...part, kind, title, path, isPublished } : activity };
    });
}

/** What needs attention comes first, and past work starts with the most recent. */
export function groupsOf(rows: readonly WorkRow[], now: number) {
  const groups = Map.groupBy(
    rows.toSorted((one, other) => (one.shown.dueAt ?? 0) - (other.shown.dueAt ?? 0)),
    ({ shown }) => groupOf(shown, now),
  );
  return (["missing", "upcoming", "undated", "past"] as const).flatMap((name) => {
    const group = groups.get(name);
    return group ? [{ name, rows: name === "past" ? group.toReversed() : group }] : [];
  });
}

function groupOf({ mine, dueAt, closesAt, assignedDates }: Activity, now: number) {
  // Only work that can still be submitted is grouped as missing. Otherwise it would stay at the top for the rest of the term.
  if (mine?.state === "missing" && (closesAt === null || closesAt > now)) return "missing";
  const dates = [dueAt, ...assignedDates.map((each) => each.dueAt ?? each.closesAt)].filter(
    (at) => at !== null,
  );
  if (dates.length === 0) return "undated";
  return Math.max(...dates) > now ? "upcoming" : "past";
}
