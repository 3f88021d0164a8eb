import type { Kysely } from "kysely";
import { z } from "zod";
import { timeOfId } from "#base/ids.ts";
import { cutPage, decodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import type { ActivityRow } from "#slices/activities/api.ts";
import {
  activitiesIn,
  countWork,
  dueKey,
  knownTo,
  ownStandings,
  type WorkState,
} from "#slices/activities/api.ts";
import { courseIdField, courseTimeZone, loadStaffDates, studies, teaches } from "#slices/courses/api.ts";
import { takesPartInCourse } from "../policy.ts";
import { Assignment, AssignmentFilter, AssignmentSort } from "../schema.ts";
import { assignmentSubject } from "../subjects.ts";
import { type AssignmentsTables, operation } from "../tables.ts";
import { assignmentOf, myStateOf } from "./assignments.ts";
import { asAssignedTo, visibilityOfRow } from "./seen-assignments.ts";
import { activityOf } from "./settings.ts";

/**
 * Lists a course's assignments: for instructors all of them with counts, for students the published ones with their
 * state. A course has few enough to sort and filter all of them here. Texts are read for one page only.
 */
export const listAssignments = operation({
  name: "assignments.listAssignments",
  summary:
    "Lists the assignments of a course, with your own progress or, for instructors, a summary of the submissions.",
  kind: "read",
  input: z.strictObject({
    courseId: courseIdField,
    filter: AssignmentFilter.default("all"),
    sort: AssignmentSort.default("due"),
    ...pageFields,
  }),
  output: pageOf(Assignment),
  policy: takesPartInCourse,
  async handle({ input, found: { access }, actor, db, now, slices }) {
    const { courseId, filter } = input;
    const isTeacher = teaches(access);
    const timeZone = await courseTimeZone(db, courseId);
    const asking = { database: db, actor, now, slices };
    const known = await knownTo(asking, await activitiesIn(db, [courseId], assignmentSubject.kind));
    const all = known.map(await asAssignedTo(asking, { courseId, access }));
    const standingIn = studies(access) ? await ownStandings(asking, known) : null;
    const stateOf = (row: ActivityRow) => standingIn && myStateOf(standingIn(row));
    const countsFor = (rows: readonly ActivityRow[]) =>
      countWork(asking, { courseId, access }, isTeacher ? rows : []);
    let fits = all;
    if (filter === "unpublished") fits = all.filter(({ published }) => !published);
    else if (filter === "to_grade") {
      const counts = await countsFor(all);
      fits = all.filter(({ id }) => (counts.get(id)?.toGrade ?? 0) > 0);
    } else if (filter !== "all")
      fits = all.filter((row) => statesOfFilter[filter].includes(stateOf(row)?.state ?? "to_do"));
    const keyed = fits
      .map((row) => ({ row, key: keyOf(row, input.sort) }))
      .sort((one, other) => compare(one, other));
    const page = cutPage(
      after(keyed, input).slice(0, input.limit + 1),
      input.limit,
      ({ row, key }) => [key, row.id],
      ({ row }) => row,
    );

    const counts = await countsFor(page.items);
    const staffDatesOf = await loadStaffDates(db, [{ courseId, access }]);
    const items = await withOwnColumns(db, page.items);
    return {
      items: items.map((row) => ({
        ...assignmentOf(row, { now, timeZone, visibility: visibilityOfRow(access, row, now) }),
        mine: stateOf(row),
        counts: counts.get(row.id) ?? null,
        assignedDates: staffDatesOf(row, activityOf(row).dates),
      })),
      nextCursor: page.nextCursor,
    };
  },
});

const statesOfFilter: Readonly<Record<"to_do" | "submitted" | "graded" | "missing", readonly WorkState[]>> = {
  to_do: ["to_do", "draft", "missing"],
  submitted: ["submitted", "late"],
  graded: ["graded"],
  missing: ["missing"],
};

async function withOwnColumns(db: Kysely<AssignmentsTables>, activities: readonly ActivityRow[]) {
  const ids = activities.map(({ id }) => id);
  const rows =
    ids.length === 0 ? [] : await db.selectFrom("assignments").selectAll().where("id", "in", ids).execute();
  return activities.flatMap((activity) =>
    rows.filter(({ id }) => id === activity.id).map((row) => ({ ...row, ...activity })),
  );
}

type Sort = z.output<typeof AssignmentSort>;
interface Keyed {
  readonly row: ActivityRow;
  readonly key: string | number;
}

function keyOf(row: ActivityRow, sort: Sort): string | number {
  if (sort === "title") return row.title.toLocaleLowerCase("en");
  return sort === "due" ? dueKey(row.due_at) : -timeOfId(row.id);
}

/** By the key, then by age, because ids grow. */
function compare(one: Keyed, other: Keyed): number {
  if (one.key !== other.key) return one.key < other.key ? -1 : 1;
  return one.row.id < other.row.id ? -1 : one.row.id > other.row.id ? 1 : 0;
}

function after(
  keyed: readonly Keyed[],
  { cursor, sort }: { readonly cursor?: string | undefined; readonly sort: Sort },
): readonly Keyed[] {
  if (cursor === undefined) return keyed;
  const [key, id] = decodeCursor(cursor, [sort === "title" ? "text" : "integer", "text"]);
  return keyed.filter((each) => each.key > key || (each.key === key && each.row.id > id));
}
