/** The states of students in a course's assignments, in a fixed number of queries. */
import type { Kysely } from "kysely";
import { gradeKey } from "#contributions/grades.ts";
import type { WorkState } from "#contributions/work.ts";
import { isLookedAs } from "#kernel/access/view.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { groupsOfPerson, joinedAt, membersOfCourse } from "#slices/courses/api.ts";
import { type AssignmentDates, isLate, windowAt } from "../deadlines/dates.ts";
import { isExpectedOf, isExtended, loadDeadlines } from "../deadlines/extensions.ts";
import { hiddenAssignments } from "../grading/pseudonyms.ts";
import type { MyState } from "../schema.ts";
import type { AssignmentsTable, AssignmentsTables } from "../tables.ts";
import { type CountedWork, workThatCounts } from "./belonging.ts";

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
  if (work.receivedAt !== null) return work.isLate ? "late" : "submitted";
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
  const deadlineOf = await loadDeadlines(db, assignments, [...new Set([...keys, ...workGroups])]);
  const released = await releasedGrades(db, work.values(), personId);
  const courseIds = [...new Set(assignments.map(({ course_id }) => course_id))];
  const since = await joinedAt(db, { courseIds, personIds: [personId] });
  return new Map(
    assignments.map((assignment) => {
      const key = gradeKey(assignment.id, keyOf(assignment));
      const deadline = deadlineOf(assignment, keyOf(assignment));
      const { dates } = deadline;
      const counted = work.get(gradeKey(assignment.id, personId));
      const own = counted?.isWithdrawn === true ? undefined : counted;
      const facts = {
        hasDraft: drafts.has(key),
        receivedAt: own?.receivedAt ?? null,
        isLate:
          own !== undefined &&
          isLate(deadlineOf(assignment, own.groupId ?? personId).dates.dueAt, own.receivedAt),
        isReleased: own !== undefined && released.has(own.submissionId),
        isExpected: isExpectedOf(
          {
            since: since(assignment.course_id, personId),
            lacksGroup: assignment.group_set_id !== null && !groupOfSet.has(assignment.group_set_id),
          },
          deadline,
        ),
      };
      return [
        assignment.id,
        {
          state: workStateOf(dates, facts, now),
          dueAt: dates.dueAt,
          untilAt: dates.untilAt,
          isOwnDate: isExtended(deadline),
          hasDraft: facts.hasDraft,
          receivedAt: facts.receivedAt,
          isLate: facts.isLate,
        },
      ];
    }),
  );
}

/** Drafts that aren't empty, by the `gradeKey` of assignment and owner. */
export async function draftsOf(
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
  return new Set([...texts, ...files].map((row) => gradeKey(row.assignment_id, row.owner_key)));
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
