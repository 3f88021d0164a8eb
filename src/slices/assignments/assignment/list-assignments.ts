import type { Kysely } from "kysely";
import { z } from "zod";
import type { WorkState } from "#contributions/work.ts";
import { cutPage, decodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import {
  courseIdField,
  courseTimeZone,
  loadStaffDates,
  onlyAssigned,
  studies,
  teaches,
} from "#slices/courses/api.ts";
import { visibleToStudents } from "#slices/materials/api.ts";
import { takesPartInCourse } from "../policy.ts";
import { Assignment, AssignmentFilter, AssignmentSort } from "../schema.ts";
import { countsOf } from "../submissions/work-counts.ts";
import { type AssignmentFacts, factColumns, ownStatesOf } from "../submissions/work-states.ts";
import { type AssignmentsTables, operation } from "../tables.ts";
import { assignmentOf, msUntilNextWindow } from "./assignments.ts";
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
  recheckMs: ({ items }, now) => msUntilNextWindow(items, now),
  policy: takesPartInCourse,
  async handle({ input, found: { access }, actor, db, now }) {
    const { courseId, filter } = input;
    const isTeacher = teaches(access);
    const timeZone = await courseTimeZone(db, courseId);
    const reader = { database: db, actor };
    const all = (await onlyAssigned(reader, await factsOf(db, courseId, isTeacher))).map(
      await asAssignedTo(reader, { courseId, access }),
    );
    const statesFor = async (rows: readonly AssignmentFacts[]) =>
      studies(access) ? ownStatesOf(db, rows, { courseId, actor, now }) : new Map<string, never>();
    const countsFor = async (rows: readonly AssignmentFacts[]) =>
      isTeacher ? countsOf(db, { courseId, access }, rows, now) : new Map<string, never>();
    let fits = all;
    if (filter === "unpublished") fits = all.filter(({ published }) => !published);
    else if (filter === "to_grade") {
      const counts = await countsFor(all);
      fits = all.filter(({ id }) => (counts.get(id)?.toGrade ?? 0) > 0);
    } else if (filter !== "all") {
      const states = await statesFor(all);
      fits = all.filter(({ id }) => statesOfFilter[filter].includes(states.get(id)?.state ?? "to_do"));
    }
    const keyed = fits
      .map((row) => ({ row, key: keyOf(row, input.sort) }))
      .sort((one, other) => compare(one, other));
    const page = cutPage(
      after(keyed, input).slice(0, input.limit + 1),
      input.limit,
      ({ row, key }) => [key, row.id],
      ({ row }) => row,
    );
    const states = await statesFor(page.items);
    const counts = await countsFor(page.items);
    const staffDatesOf = await loadStaffDates(db, [{ courseId, access }]);
    const texts = await instructionsOf(db, page.items);
    return {
      items: page.items.map((row) => ({
        ...assignmentOf(
          { ...row, instructions: texts.get(row.id) ?? "" },
          { now, timeZone, visibility: visibilityOfRow(access, row, now) },
        ),
        mine: states.get(row.id) ?? null,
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

/** All assignments that the actor can see, without their texts. */
async function factsOf(
  db: Kysely<AssignmentsTables>,
  courseId: string,
  isTeacher: boolean,
): Promise<AssignmentFacts[]> {
  const rows = await db
    .selectFrom("assignments")
    .select(factColumns)
    .where("course_id", "=", courseId)
    .execute();
  return isTeacher ? rows : visibleToStudents(db, rows);
}

async function instructionsOf(db: Kysely<AssignmentsTables>, rows: readonly AssignmentFacts[]) {
  if (rows.length === 0) return new Map<string, string>();
  const ids = rows.map(({ id }) => id);
  const texts = await db
    .selectFrom("assignments")
    .select(["id", "instructions"])
    .where("id", "in", ids)
    .execute();
  return new Map(texts.map(({ id, instructions }) => [id, instructions]));
}

type Sort = z.output<typeof AssignmentSort>;
interface Keyed {
  readonly row: AssignmentFacts;
  readonly key: string | number;
}

function keyOf(row: AssignmentFacts, sort: Sort): string | number {
  if (sort === "title") return row.title.toLocaleLowerCase("en");
  return sort === "due" ? row.due_key : -row.created_at;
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
