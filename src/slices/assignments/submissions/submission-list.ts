/** Everyone an assignment is for, with their submission and its grade: counted, in pages, and before and after one. */

import { type Kysely, type SelectQueryBuilder, sql } from "kysely";
import { foldText } from "#base/folding.ts";
import type { Looking } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import { evenInView } from "#kernel/access/private-tables.ts";
import { loadOverridden } from "#slices/activities/api.ts";
import {
  courseStudents,
  type InCourse,
  isAmong,
  visibleInWork,
  visibleStudents,
} from "#slices/courses/api.ts";
import { fromHundredths, type NameView, toHundredths } from "#slices/grading/api.ts";
import { namesQuery } from "#slices/identity/api.ts";
import { loadCountedGrades, pointsSeen } from "../grading/counted-grades.ts";
import { loadPseudonyms, nameView } from "../grading/pseudonyms.ts";
import type { AssignmentsTable, AssignmentsTables } from "../tables.ts";
import { type StatedRow, submissionListLines, withUnreleasedGrades } from "./submission-list-query.ts";
import type {
  SubmissionListCounts,
  SubmissionListFilter,
  SubmissionListLine,
  SubmissionListSort,
  SubmissionListState,
} from "./submission-list-schema.ts";

type Db = Kysely<AssignmentsTables>;

/** The slices are for the gradebook, whose cells settle work that was never submitted. */
type ListSource = Looking & { readonly database: Db };

/** Which rows to return, and in which order. */
export interface SubmissionListOptions {
  readonly filter: SubmissionListFilter;
  readonly sort: SubmissionListSort;
  readonly search: string;
  /** From `listedStudents`. */
  readonly among: ReadonlySet<string> | undefined;
}

/** Whose rows a grader gets. While names are hidden, no section can be chosen, because a small one would reveal them. */
export async function listedStudents(
  db: Db,
  found: InCourse,
  assignment: AssignmentsTable,
  sectionId: string | undefined,
) {
  return assignment.hides_names
    ? visibleInWork(db, found, assignment)
    : visibleStudents(db, found, sectionId);
}

/** The position of a row in the order. Pages and neighbors continue from here. */
export type SubmissionListCursor = readonly [sortKey: number, nameKey: string, lineKey: string];

export interface PlacedLine {
  readonly line: SubmissionListLine;
  /** The real id, which graders may not see. */
  readonly studentId: string;
  readonly place: SubmissionListCursor;
}

interface NamedRow extends StatedRow {
  readonly sortKey: number;
  readonly nameKey: string;
  readonly searchKey: string;
  readonly lineKey: string;
}

type Owned = Pick<StatedRow, "submissionId" | "studentId">;

type Lines = SelectQueryBuilder<{ lines: NamedRow }, "lines", NamedRow>;

const states: readonly SubmissionListState[] = [
  "submitted",
  "one_grade",
  "to_agree",
  "graded",
  "released",
  "draft",
  "withdrawn",
  "missing",
  "entered",
  "excused",
  "replaced",
];
const toGrade: readonly SubmissionListState[] = ["submitted", "one_grade", "to_agree"];
const work: readonly SubmissionListState[] = [...toGrade, "graded", "released"];

/** The states that match a filter. */
function statesFor(
  filter: Exclude<SubmissionListFilter, "all" | "late" | "regrade_request">,
): readonly SubmissionListState[] {
  if (filter === "work") return work;
  return filter === "to_grade" ? toGrade : [filter];
}

/** The number of rows of each kind, regardless of the filter. */
export async function submissionListCounts(
  school: ListSource,
  assignment: AssignmentsTable,
  among: ReadonlySet<string> | undefined,
): Promise<SubmissionListCounts & { readonly of: (filter: SubmissionListFilter) => number }> {
  const unreleased = withUnreleasedGrades(tablesOf(school.database), assignment.id);
  const rows = await evenInView(school.database)
    .selectFrom(
      (await submissionListLines(school, assignment, { hidesNames: assignment.hides_names })).as("lines"),
    )
    .select(({ fn }) => [
      "state",
      fn.countAll<number>().as("count"),
      fn.sum<number>("isLate").as("late"),
      fn.sum<number>("hasRegradeRequest").as("regrade_requests"),
      sql<number>`sum(case when "submissionId" in ${unreleased} then 1 else 0 end)`.as("unreleased"),
    ])
    .where(isAmong("studentId", among))
    .groupBy("state")
    .execute();
  const sum = (
    of: "count" | "late" | "regrade_requests" | "unreleased",
    among: readonly SubmissionListState[] = states,
  ) => rows.filter(({ state }) => among.includes(state)).reduce((total, row) => total + Number(row[of]), 0);
  const of = (filter: SubmissionListFilter): number => {
    if (filter === "all") return sum("count");
    if (filter === "late") return sum("late");
    if (filter === "regrade_request") return sum("regrade_requests");
    return sum("count", statesFor(filter));
  };
  return {
    all: of("all"),
    work: of("work"),
    toGrade: of("to_grade"),
    graded: of("graded"),
    partlyGraded: sum("unreleased", toGrade),
    released: of("released"),
    missing: of("missing"),
    late: of("late"),
    regradeRequests: of("regrade_request"),
    of,
  };
}

/** The matching rows after `after`, in order. */
export async function submissionListPage(
  school: ListSource,
  assignment: AssignmentsTable,
  {
    after,
    limit,
    onlyWork = false,
    ...options
  }: SubmissionListOptions & {
    readonly after: SubmissionListCursor | null;
    readonly limit: number | null;
    /** Leaves out students without a current submission, whatever the filter. */
    readonly onlyWork?: boolean;
  },
): Promise<PlacedLine[]> {
  let select = filtered(await namedLines(school, assignment, options.sort), options);
  if (onlyWork) select = select.where("state", "in", work);
  if (after !== null) select = beyond(select, after);
  select = inOrder(select);
  const rows = await (limit === null ? select : select.limit(limit)).execute();
  return placed(school, assignment, rows);
}

/** The number of matching rows. */
export async function countMatching(
  school: ListSource,
  assignment: AssignmentsTable,
  options: SubmissionListOptions,
): Promise<number> {
  const select = filtered(await namedLines(school, assignment, options.sort), options);
  const { count } = await select
    .clearSelect()
    .select(({ fn }) => fn.countAll<number>().as("count"))
    .executeTakeFirstOrThrow();
  return Number(count);
}

export interface Neighbours {
  /** Starts at 1. It is 0 if the filter leaves this submission out. */
  readonly place: number;
  readonly count: number;
  readonly previousSubmissionId: string | null;
  readonly nextSubmissionId: string | null;
}

/** The submissions before and after this one, among those that match. */
export async function neighboursOf(
  school: ListSource,
  assignment: AssignmentsTable,
  submissionId: string,
  options: SubmissionListOptions,
): Promise<Neighbours> {
  const named = await namedLines(school, assignment, options.sort);
  const there = filtered(named, options).where("submissionId", "is not", null);
  const inLine = there.clearSelect().select(({ fn }) => [
    "submissionId",
    fn
      .agg<number>("row_number")
      .over((over) => over.orderBy("sortKey").orderBy("nameKey").orderBy("lineKey"))
      .as("place"),
    fn.countAll<number>().over().as("count"),
    fn
      .agg<string | null>("lag", ["submissionId"])
      .over((over) => over.orderBy("sortKey").orderBy("nameKey").orderBy("lineKey"))
      .as("previousSubmissionId"),
    fn
      .agg<string | null>("lead", ["submissionId"])
      .over((over) => over.orderBy("sortKey").orderBy("nameKey").orderBy("lineKey"))
      .as("nextSubmissionId"),
  ]);
  const found = await evenInView(school.database)
    .selectFrom(inLine.as("inLine"))
    .selectAll()
    .where("submissionId", "=", submissionId)
    .executeTakeFirst();
  if (found !== undefined) {
    const { place, count, previousSubmissionId, nextSubmissionId } = found;
    return { place: Number(place), count: Number(count), previousSubmissionId, nextSubmissionId };
  }
  // A submission that no longer matches because it was just graded leads to those that still wait.
  return {
    place: 0,
    count: await countMatching(school, assignment, options),
    previousSubmissionId: null,
    nextSubmissionId: await nextMatching(school, assignment, submissionId, options),
  };
}

/** Another submission that matches: the first after this one, or else the first before it. */
export async function nextMatching(
  school: ListSource,
  assignment: AssignmentsTable,
  submissionId: string,
  options: SubmissionListOptions,
): Promise<string | null> {
  const named = await namedLines(school, assignment, options.sort);
  const others = filtered(named, options).where("submissionId", "!=", submissionId);
  const own = await named.where("submissionId", "=", submissionId).executeTakeFirstOrThrow();
  const first = async (select: Lines) =>
    (await inOrder(select).limit(1).executeTakeFirst())?.submissionId ?? null;
  return (await first(beyond(others, placeOf(own)))) ?? (await first(others));
}

/** The submissions that a grader can claim, in the order of their names or pseudonyms. */
export async function submissionsToClaim(
  school: ListSource,
  assignment: AssignmentsTable,
  among: SubmissionListOptions["among"],
) {
  const lines = (await namedLines(school, assignment, "name")).where(isAmong("studentId", among));
  const rows = await inOrder(lines).clearSelect().select(["submissionId", "studentId", "state"]).execute();
  return rows.flatMap(({ submissionId: id, studentId, state }) =>
    id === null ? [] : { id, studentId, needsGrade: toGrade.includes(state) },
  );
}

/** The rows with their sort keys and names, as graders see them. They may be pseudonyms. */
async function namedLines(
  school: ListSource,
  assignment: AssignmentsTable,
  sort: SubmissionListSort,
): Promise<Lines> {
  // Staff may know that there is a draft.
  const db = evenInView(school.database);
  const hidden = await loadPseudonyms(db, assignment.id);
  const names = hidden === null ? namesQuery(db) : await pseudonymsQuery(db, assignment, hidden);
  const namedId =
    hidden === null
      ? sql<string>`"stated"."studentId"`
      : sql<string>`coalesce("stated"."submissionId", "stated"."studentId")`;
  const sortKey = sort === "points" ? await pointsKey(school, assignment) : sortKeys[sort];
  const named = db
    .selectFrom((await submissionListLines(school, assignment, { hidesNames: hidden !== null })).as("stated"))
    .leftJoin(names.as("names"), (join) => join.on("names.personId", "=", namedId))
    .selectAll("stated")
    .select([
      sortKey.as("sortKey"),
      sql<string>`coalesce("names"."nameKey", '')`.as("nameKey"),
      sql<string>`coalesce("names"."searchKey", '')`.as("searchKey"),
      sql<string>`coalesce("stated"."submissionId", "names"."shownId", '')`.as("lineKey"),
    ]);
  return db.selectFrom(named.as("lines")).selectAll("lines") as unknown as Lines;
}

const last = sql.lit(Number.MAX_SAFE_INTEGER);
const sortKeys = {
  name: sql<number>`0`,
  state: sql<number>`case "stated"."state" ${sql.join(
    states.map((state, at) => sql`when ${sql.lit(state)} then ${sql.lit(at)}`),
    sql` `,
  )} end`,
  received: sql<number>`coalesce("stated"."receivedAt", ${last})`,
} as const;

/** Returns a function that gives the grade of each of these rows. A group's is that of the member who owns its submission. */
async function loadGrades(school: ListSource, assignment: AssignmentsTable, rows: readonly Owned[]) {
  const placeOf = ({ submissionId, studentId }: Owned) => ({
    assignment_id: assignment.id,
    submission_id: submissionId ?? "",
    student_id: studentId,
  });
  const gradeOf = await loadCountedGrades(school, rows.map(placeOf), "staff");
  return (row: Owned) => {
    const grade = gradeOf(placeOf(row));
    const own = pointsSeen(grade);
    return {
      points: grade.counted?.points ?? (own === null ? null : fromHundredths(own)),
      steps: grade.counted,
    };
  };
}

/** Highest first, ungraded last. The database can't calculate grades, so we tell it who has which. */
async function pointsKey(school: ListSource, assignment: AssignmentsTable) {
  const works = await school.database
    .selectFrom("submissions")
    .select(["id as submissionId", "student_id as studentId"])
    .where("assignment_id", "=", assignment.id)
    .execute();
  const gradeOf = await loadGrades(school, assignment, works);
  const graded = works.flatMap((work) => {
    const { points } = gradeOf(work);
    return points === null ? [] : [[work.submissionId, toHundredths(points)] as const];
  });
  const byPoints = Map.groupBy(graded, ([, hundredths]) => hundredths);
  const cases = [...byPoints].map(
    ([hundredths, works]) =>
      sql`when ${isAmong("stated.submissionId", new Set(works.map(([id]) => id)))} then ${sql.lit(-hundredths)}`,
  );
  return sql<number>`case when 1 = 0 then 0 ${sql.join(cases, sql` `)} else ${last} end`;
}

/**
 * Replaces `namesQuery` with pseudonyms. The database can't compute them, so we pass them in. `personId` is the id of a
 * submission, or of a student for a row without one.
 */
async function pseudonymsQuery(db: Db, assignment: AssignmentsTable, names: NameView) {
  const work = await db
    .selectFrom("submissions")
    .select(["id", "student_id"])
    .where("assignment_id", "=", assignment.id)
    .execute();
  const students = await courseStudents(db, assignment.course_id);
  const ownerIds = new Set(assignment.group_set_id === null ? work.map((row) => row.student_id) : []);
  const rows = [
    ...work,
    ...students.flatMap(({ personId }) => (ownerIds.has(personId) ? [] : { id: null, student_id: personId })),
  ].map(
    ({ id, student_id }) =>
      sql`(${id ?? student_id}, ${names.idOf(student_id, id)}, ${foldText(names.nameOf(student_id, id))})`,
  );
  // Both engines name the columns of a value list like this. The list is never empty.
  const values = sql<{
    column1: string;
    column2: string;
    column3: string;
  }>`(values ${sql.join([...rows, sql`('', '', '')`])})`;
  return db
    .selectFrom(values.as("pseudonyms"))
    .select(["column1 as personId", "column2 as shownId", "column3 as nameKey", "column3 as searchKey"]);
}

function filtered(all: Lines, { filter, search, among }: SubmissionListOptions): Lines {
  const select = all.where(isAmong("studentId", among));
  const found =
    search === ""
      ? select
      : select.where("searchKey", "like", sql<string>`${`%${escaped(foldText(search))}%`} escape '\\'`);
  switch (filter) {
    case "all":
      return found;
    case "late":
      return found.where("isLate", "=", 1);
    case "regrade_request":
      return found.where("hasRegradeRequest", "=", 1);
    default:
      return found.where("state", "in", statesFor(filter));
  }
}

function escaped(text: string): string {
  return text.replaceAll(/[\\%_]/g, (sign) => `\\${sign}`);
}

function placeOf(row: NamedRow): SubmissionListCursor {
  return [Number(row.sortKey), row.nameKey, row.lineKey];
}

/** The rows after a position. */
function beyond(select: Lines, [sortKey, key, lineKey]: SubmissionListCursor): Lines {
  return select.where((each) =>
    each.or([
      each("sortKey", ">", sortKey),
      each.and([each("sortKey", "=", sortKey), each("nameKey", ">", key)]),
      each.and([each("sortKey", "=", sortKey), each("nameKey", "=", key), each("lineKey", ">", lineKey)]),
    ]),
  );
}

function inOrder(select: Lines): Lines {
  return select.orderBy("sortKey").orderBy("nameKey").orderBy("lineKey");
}

async function placed(
  school: ListSource,
  assignment: AssignmentsTable,
  rows: readonly NamedRow[],
): Promise<PlacedLine[]> {
  const names = await nameView(
    school.database,
    assignment.id,
    rows.map(({ studentId }) => studentId),
  );
  const pointsMax = fromHundredths(assignment.points_max_hundredths);
  const gradeOf = await loadGrades(school, assignment, rows);
  const overridden = await overriddenWork(school, assignment, rows);
  return rows.map((row) => ({
    line: {
      ...lineOf(row, names, pointsMax),
      ...gradeOf(row),
      isOverridden: row.submissionId !== null && overridden.has(row.submissionId),
    },
    studentId: row.studentId,
    place: placeOf(row),
  }));
}

/** The ids of the submissions in which the gradebook overrides the grade of the student, or of a member of the group. */
async function overriddenWork(school: ListSource, assignment: AssignmentsTable, rows: readonly NamedRow[]) {
  const submitters = rows.flatMap(({ submissionId, studentId }) =>
    submissionId === null ? [] : { submissionId, studentId },
  );
  const people =
    assignment.group_set_id === null
      ? submitters
      : await school.database
          .selectFrom("counted_submissions")
          .select(["submission_id as submissionId", "student_id as studentId"])
          .where("assignment_id", "=", assignment.id)
          .where(isAmong("submission_id", new Set(submitters.map(({ submissionId }) => submissionId))))
          .execute();
  const studentIds = people.map(({ studentId }) => studentId);
  const overridden = await loadOverridden(school, assignment.id, studentIds);
  return new Set(
    people.filter(({ studentId }) => overridden.has(studentId)).map((each) => each.submissionId),
  );
}

function lineOf(
  row: NamedRow,
  names: NameView,
  pointsMax: number,
): Omit<SubmissionListLine, "isOverridden" | "points" | "steps"> {
  return {
    studentId: names.idOf(row.studentId, row.submissionId),
    studentName: names.nameOf(row.studentId, row.submissionId),
    submissionId: row.submissionId,
    state: row.state,
    isLate: Number(row.isLate) === 1,
    isRegrade: row.gradeAttempt !== null && Number(row.gradeAttempt) < Number(row.attempt),
    hasRegradeRequest: Number(row.hasRegradeRequest) === 1,
    isEnrolled: Number(row.isEnrolled) === 1,
    members: names.hidesNames ? 1 : Number(row.members),
    attempt: names.attemptOf(Number(row.attempt)),
    receivedAt: row.receivedAt === null ? null : Number(row.receivedAt),
    pointsMax,
  };
}
