/** The states of students in a course's assignments, and counts for instructors, in a fixed number of queries. */
import type { ExpressionBuilder, Kysely } from "kysely";
import { isLookedAs } from "#kernel/access/view.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { personOf } from "#kernel/declare/policy.ts";
import {
  groupsOfPerson,
  type InCourse,
  isAmong,
  joinedAt,
  markKey,
  membersBySet,
  membersOfCourse,
  studentsQuery,
  visibleStudents,
  type WorkState,
} from "#slices/courses/api.ts";
import { type AssignmentDates, isExpectedOf, isLate, windowAt } from "../deadlines/dates.ts";
import { datesOf, dueAtInQuery, extensionKey, extensionsOf } from "../deadlines/extensions.ts";
import { hiddenAssignments } from "../grading/pseudonyms.ts";
import type { MyState, WorkCounts } from "../schema.ts";
import type { AssignmentsTable, AssignmentsTables } from "../tables.ts";
import { type CountedWork, workThatCounts } from "./belonging.ts";
import { joinedTooLate } from "./late-joiners.ts";
import { ownerKeysAmong } from "./owners.ts";

type Db = Kysely<AssignmentsTables>;
export type AssignmentFacts = Omit<AssignmentsTable, "instructions">;

/** The columns of an assignment without its text, which lists don't need. */
export const factColumns = [
  "id",
  "course_id",
  "title",
  "points_max_hundredths",
  "available_from",
  "due_at",
  "due_key",
  "until_at",
  "late_policy",
  "late_percent",
  "late_floor_percent",
  "accepted_kinds",
  "accepted_endings",
  "file_bytes_max",
  "files_max",
  "accepts_text",
  "attempts_max",
  "resubmission",
  "withdrawal",
  "group_set_id",
  "anonymous",
  "published",
  "version",
  "created_by",
  "created_at",
  "updated_by",
  "updated_at",
] as const satisfies readonly (keyof AssignmentsTable)[];

export interface WorkFacts {
  readonly hasDraft: boolean;
  /** When the current attempt came in, or null. */
  readonly receivedAt: number | null;
  readonly isLate: boolean;
  readonly isReleased: boolean;
  /** Whether the student could have submitted in time. */
  readonly isExpected: boolean;
}

/** The state in one word. The order of the checks matters. */
function workStateOf(dates: AssignmentDates, work: WorkFacts, now: number): WorkState {
  if (work.isReleased) return "graded";
  if (work.receivedAt !== null) return work.isLate ? "late" : "handed_in";
  const window = windowAt(dates, now);
  if (window === "upcoming") return "upcoming";
  if (work.isExpected && (window === "late" || window === "closed")) return "missing";
  if (window === "closed") return "closed";
  return work.hasDraft ? "draft" : "to_do";
}

/**
 * The actor's state in each of `assignments`, all of one course, by id. People who view as a student learn nothing
 * about that student's anonymous submissions.
 */
export async function ownStatesOf(
  db: Db,
  assignments: readonly AssignmentFacts[],
  { courseId, actor, now }: { readonly courseId: string; readonly actor: Actor; readonly now: number },
): Promise<ReadonlyMap<string, MyState>> {
  const { personId } = personOf(actor);
  const hidden = isLookedAs(actor)
    ? new Set((await hiddenAssignments(db, courseId).execute()).map((row) => row.assignment_id))
    : new Set();
  const shown = assignments.filter(({ id }) => !hidden.has(id));
  return statesOf(db, shown, { courseId, personId, now });
}

/** The state of `personId` in each of `assignments`, all of one course, by id. */
export async function statesOf(
  db: Db,
  assignments: readonly AssignmentFacts[],
  { courseId, personId, now }: { readonly courseId: string; readonly personId: string; readonly now: number },
): Promise<ReadonlyMap<string, MyState>> {
  const isAnyOfGroups = assignments.some(({ group_set_id }) => group_set_id !== null);
  const groups = isAnyOfGroups ? await groupsOfPerson(db, courseId, personId) : [];
  const groupOfSet = new Map(groups.map(({ groupSetId, groupId }) => [groupSetId, groupId]));
  return statesAnywhere(db, assignments, { groupOfSet, personId, now });
}

/** The same for assignments of any courses, given the person's groups by group set. */
export async function statesAnywhere(
  db: Db,
  assignments: readonly AssignmentFacts[],
  {
    groupOfSet,
    personId,
    now,
  }: { readonly groupOfSet: ReadonlyMap<string, string>; readonly personId: string; readonly now: number },
): Promise<ReadonlyMap<string, MyState>> {
  if (assignments.length === 0) return new Map();
  const ids = assignments.map(({ id }) => id);
  const keyOf = ({ group_set_id }: AssignmentFacts) =>
    (group_set_id === null ? undefined : groupOfSet.get(group_set_id)) ?? personId;
  const keys = [personId, ...groupOfSet.values()];

  const drafts = await draftsOf(db, ids, keys);
  const work = await workThatCounts(db, { assignments: ids, studentIds: [personId] });
  // The due date of group work is the group's, even if the student has left it.
  const workGroups = [...work.values()].flatMap(({ groupId }) => groupId ?? []);
  const extensions = await extensionsOf(db, ids, [...new Set([...keys, ...workGroups])]);
  const released = await releasedGrades(db, work.values(), personId);
  const courseIds = [...new Set(assignments.map(({ course_id }) => course_id))];
  const since = await joinedAt(db, { courseIds, personIds: [personId] });
  return new Map(
    assignments.map((assignment) => {
      const key = extensionKey(assignment.id, keyOf(assignment));
      const dates = datesOf(assignment, extensions.get(key));
      const counted = work.get(markKey(assignment.id, personId));
      const own = counted?.isWithdrawn === true ? undefined : counted;
      const workKey = extensionKey(assignment.id, own?.groupId ?? personId);
      const facts = {
        hasDraft: drafts.has(key),
        receivedAt: own?.receivedAt ?? null,
        isLate:
          own !== undefined && isLate(datesOf(assignment, extensions.get(workKey)).dueAt, own.receivedAt),
        isReleased: own !== undefined && released.has(own.submissionId),
        isExpected: isExpectedOf(
          {
            since: since(assignment.course_id, personId),
            lacksGroup: assignment.group_set_id !== null && !groupOfSet.has(assignment.group_set_id),
          },
          dates,
        ),
      };
      return [
        assignment.id,
        {
          state: workStateOf(dates, facts, now),
          dueAt: dates.dueAt,
          untilAt: dates.untilAt,
          isOwnDate: dates.dueAt !== assignment.due_at || dates.untilAt !== assignment.until_at,
          hasDraft: facts.hasDraft,
          receivedAt: facts.receivedAt,
          isLate: facts.isLate,
        },
      ];
    }),
  );
}

/** Drafts that aren't empty. */
async function draftsOf(
  db: Db,
  ids: readonly string[],
  keys: readonly string[],
): Promise<ReadonlySet<string>> {
  const texts = await db
    .selectFrom("submission_drafts")
    .select(["assignment_id", "owner_key"])
    .where("assignment_id", "in", ids)
    .where("owner_key", "in", keys)
    .where("text", "<>", "")
    .execute();
  const files = await db
    .selectFrom("submission_draft_files")
    .select(["assignment_id", "owner_key"])
    .distinct()
    .where("assignment_id", "in", ids)
    .where("owner_key", "in", keys)
    .execute();
  return new Set([...texts, ...files].map((row) => extensionKey(row.assignment_id, row.owner_key)));
}

/** The submissions for which the person has a released grade. */
async function releasedGrades(
  db: Db,
  work: Iterable<CountedWork>,
  personId: string,
): Promise<ReadonlySet<string>> {
  const submissionIds = [...work].map(({ submissionId }) => submissionId);
  if (submissionIds.length === 0) return new Set();
  const rows = await db
    .selectFrom("grades")
    .select("submission_id")
    .where("submission_id", "in", submissionIds)
    .where("student_id", "=", personId)
    .where("released_at", "is not", null)
    .execute();
  return new Set(rows.map(({ submission_id }) => submission_id));
}

/** The counts of each of `assignments`, all of one course, by id. */
export async function countsOf(
  db: Db,
  found: InCourse,
  assignments: readonly AssignmentFacts[],
  now: number,
): Promise<ReadonlyMap<string, WorkCounts>> {
  if (assignments.length === 0) return new Map();
  const ids = assignments.map(({ id }) => id);
  const { courseId } = found;
  const among = await visibleStudents(db, found);
  const students = (await studentsOf(db, courseId)).filter((id) => among?.has(id) ?? true);
  const groups = await groupsBySet(db, assignments, among);
  const rows = await countRows(db, courseId, ids, among);
  const waiting = await withTimeLeft(db, assignments, now, among);
  const spared = await joinedTooLate(db, courseId, assignments, among);
  return new Map(
    assignments.map((assignment) => {
      const { group_set_id, due_at, until_at } = assignment;
      const row = rows.get(assignment.id);
      const expected =
        group_set_id === null
          ? students.length + Number(row?.departed ?? 0)
          : (groups.get(group_set_id) ?? 0);
      const handedIn = Number(row?.handedIn ?? 0);
      const isOver = isLate(due_at, now) || (until_at !== null && now > until_at);
      const others = (waiting.get(assignment.id) ?? 0) + (spared.get(assignment.id) ?? 0);
      const missing = isOver ? expected - handedIn - others : 0;
      return [
        assignment.id,
        {
          expected,
          handedIn,
          late: Number(row?.late ?? 0),
          toGrade: Number(row?.toGrade ?? 0),
          missing: Math.max(0, missing),
        },
      ];
    }),
  );
}

const membersAtOnce = 1_000;

/** Everyone who currently takes the course. */
export async function studentsOf(db: Db, courseId: string): Promise<readonly string[]> {
  const all: string[] = [];
  let after: string | null = "";
  while (after !== null) {
    const page: { personIds: readonly string[]; next: string | null } = await membersOfCourse(db, {
      courseId,
      roles: ["student"],
      after,
      limit: membersAtOnce,
    });
    all.push(...page.personIds);
    after = page.next;
  }
  return all;
}

async function groupsBySet(
  db: Db,
  assignments: readonly AssignmentFacts[],
  among: ReadonlySet<string> | undefined,
): Promise<ReadonlyMap<string, number>> {
  const sets = new Set(assignments.flatMap(({ group_set_id }) => group_set_id ?? []));
  const counts = new Map<string, number>();
  for (const set of sets)
    counts.set(
      set,
      ((await ownerKeysAmong(db, { group_set_id: set }, among)) ?? (await membersBySet(db, set))).size,
    );
  return counts;
}

/**
 * Submissions of people who have left the course aren't counted, unless names are hidden. Then ending an enrollment
 * would show whether that student's work is among the graded ones.
 */
async function countRows(
  db: Db,
  courseId: string,
  ids: readonly string[],
  among: ReadonlySet<string> | undefined,
) {
  const students = db
    .selectFrom(studentsQuery(db, courseId).as("students"))
    .select("personId")
    .where("isEnrolled", "=", 1);
  const isCurrent = (each: ExpressionBuilder<AssignmentsTables, "submissions">) =>
    each.or([each("submissions.group_id", "is not", null), each("submissions.student_id", "in", students)]);
  const rows = await db
    .selectFrom("submissions")
    .innerJoin("assignments", "assignments.id", "submissions.assignment_id")
    .innerJoin("submission_attempts", (join) =>
      join
        .onRef("submission_attempts.submission_id", "=", "submissions.id")
        .onRef("submission_attempts.attempt", "=", "submissions.attempt"),
    )
    .leftJoin("assignment_extensions", (join) =>
      join
        .onRef("assignment_extensions.assignment_id", "=", "submissions.assignment_id")
        .on((each) =>
          each(
            "assignment_extensions.owner_key",
            "=",
            each.fn.coalesce("submissions.group_id", "submissions.student_id"),
          ),
        ),
    )
    .leftJoin("grades", (join) =>
      join
        .onRef("grades.submission_id", "=", "submissions.id")
        .onRef("grades.student_id", "=", "submissions.student_id")
        .onRef("grades.attempt", "=", "submissions.attempt"),
    )
    .select((each) => [
      "submissions.assignment_id as id",
      each.fn.countAll<number>().as("handedIn"),
      each.fn
        .sum<number>(
          each
            .case()
            .when(
              "submission_attempts.received_at",
              ">",
              dueAtInQuery({ assignment: "assignments", extension: "assignment_extensions" }),
            )
            .then(1)
            .else(0)
            .end(),
        )
        .as("late"),
      each.fn.sum<number>(each.case().when("grades.attempt", "is", null).then(1).else(0).end()).as("toGrade"),
      each.fn.sum<number>(each.case().when(isCurrent(each)).then(0).else(1).end()).as("departed"),
    ])
    .where("submissions.assignment_id", "in", ids)
    .where("submissions.withdrawn_at", "is", null)
    .where((each) =>
      each.or([isCurrent(each), each("submissions.assignment_id", "in", hiddenAssignments(db, courseId))]),
    )
    .where(isAmong("submissions.student_id", among))
    .groupBy("submissions.assignment_id")
    .execute();
  return new Map(rows.map((row) => [row.id, row]));
}

/** How many students without a submission still have time because of an extension, by assignment. */
async function withTimeLeft(
  db: Db,
  assignments: readonly AssignmentFacts[],
  now: number,
  among: ReadonlySet<string> | undefined,
): Promise<ReadonlyMap<string, number>> {
  const byId = new Map(assignments.map((assignment) => [assignment.id, assignment]));
  const rows = await db
    .selectFrom("assignment_extensions")
    .selectAll()
    .where("assignment_id", "in", [...byId.keys()])
    .where(({ exists, not, and, selectFrom }) => {
      const submitted = selectFrom("submissions")
        .select("submissions.id")
        .whereRef("submissions.assignment_id", "=", "assignment_extensions.assignment_id")
        .where("submissions.withdrawn_at", "is", null);
      const owner = "assignment_extensions.owner_key";
      // Two conditions, because each has an index. With `coalesce`, every extension would scan all submissions.
      return and([
        not(exists(submitted.whereRef("submissions.group_id", "=", owner))),
        not(
          exists(
            submitted
              .whereRef("submissions.student_id", "=", owner)
              .where("submissions.group_id", "is", null),
          ),
        ),
      ]);
    })
    .execute();
  const counts = new Map<string, number>();
  for (const row of rows) {
    const assignment = byId.get(row.assignment_id);
    if (assignment === undefined || windowAt(datesOf(assignment, row), now) !== "open") continue;
    if ((await ownerKeysAmong(db, assignment, among))?.has(row.owner_key) === false) continue;
    counts.set(assignment.id, (counts.get(assignment.id) ?? 0) + 1);
  }
  return counts;
}
