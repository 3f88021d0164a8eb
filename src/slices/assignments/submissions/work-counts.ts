/**
 * Counts for instructors, in a fixed number of queries. The database counts by each assignment's own dates, and we correct
 * that for the students and groups who have others.
 */
import type { ExpressionBuilder, Kysely } from "kysely";
import {
  everyoneElse,
  type InCourse,
  isAmong,
  membersBySet,
  studentsQuery,
  studentsSince,
  visibleStudents,
} from "#slices/courses/api.ts";
import { isLate, missingAfter } from "../deadlines/dates.ts";
import { datesOf, isExpectedOf, loadDeadlines } from "../deadlines/extensions.ts";
import { hiddenAssignments } from "../grading/pseudonyms.ts";
import type { WorkCounts } from "../schema.ts";
import type { AssignmentsTables } from "../tables.ts";
import { ownerKeysAmong } from "./owners.ts";
import type { AssignmentFacts } from "./work-states.ts";

type Db = Kysely<AssignmentsTables>;

/** The counts of each of `assignments`, all of one course, by id. */
export async function countsOf(
  db: Db,
  found: InCourse,
  assignments: readonly AssignmentFacts[],
  now: number,
): Promise<ReadonlyMap<string, WorkCounts>> {
  if (assignments.length === 0) return new Map();
  const { courseId } = found;
  const among = await visibleStudents(db, found);
  const students = new Map(
    (await studentsSince(db, courseId))
      .filter(({ personId }) => among?.has(personId) ?? true)
      .map(({ personId, since }) => [personId, since]),
  );
  const groups = new Map<string | null, ReadonlySetLike<string>>();
  for (const setId of new Set(assignments.flatMap((row) => row.group_set_id ?? [])))
    groups.set(
      setId,
      (await ownerKeysAmong(db, { group_set_id: setId }, among)) ?? (await membersBySet(db, setId)),
    );
  const deadlineOf = await loadDeadlines(db, assignments);
  const firstDue = Math.min(...assignments.map((row) => missingAfter(datesOf(row)) ?? Infinity));
  const lateJoiners = [...students].flatMap(([id, since]) => (since > firstDue ? id : []));
  const special = [...new Set([...deadlineOf.ownerKeys(), ...lateJoiners])];
  const { totals, specialWork } = await loadWork(db, courseId, assignments, { special, among });
  return new Map(
    assignments.map((row) => {
      const total = totals.get(row.id);
      const submitted = Number(total?.submitted ?? 0);
      const counts = {
        expected: submitted,
        submitted,
        late: Number(total?.late ?? 0),
        toGrade: Number(total?.toGrade ?? 0),
        missing: 0,
      };
      const received = new Map(specialWork.get(row.id)?.map((work) => [work.ownerKey, work.received_at]));
      for (const [key, at] of received)
        counts.late += Number(isLate(deadlineOf(row, key).dates.dueAt, at)) - Number(isLate(row.due_at, at));
      function addOwing(key: string, count: number) {
        const deadline = deadlineOf(row, key);
        if (deadline.isAssigned) counts.expected += count;
        const isExpected = isExpectedOf({ since: students.get(key) ?? 0, lacksGroup: false }, deadline);
        if (isExpected && isLate(missingAfter(deadline.dates), now)) counts.missing += count;
      }
      const owners = groups.get(row.group_set_id) ?? students;
      const owing = special.filter((key) => owners.has(key) && !received.has(key));
      for (const key of owing) addOwing(key, 1);
      addOwing(
        everyoneElse,
        Math.max(0, owners.size + Number(total?.departed ?? 0) - submitted - owing.length),
      );
      return [row.id, counts];
    }),
  );
}

/**
 * Submissions of people who have left the course aren't counted, unless names are hidden. Then ending an enrollment
 * would show whether that student's work is among the graded ones.
 */
async function loadWork(
  db: Db,
  courseId: string,
  assignments: readonly AssignmentFacts[],
  {
    special,
    among,
  }: { readonly special: readonly string[]; readonly among: ReadonlySet<string> | undefined },
) {
  type Each = ExpressionBuilder<AssignmentsTables, "submissions">;
  const students = db
    .selectFrom(studentsQuery(db, courseId).as("students"))
    .select("personId")
    .where("isEnrolled", "=", 1);
  const isCurrent = (each: Each) =>
    each.or([each("submissions.group_id", "is not", null), each("submissions.student_id", "in", students)]);
  const owner = (each: Each) => each.fn.coalesce("submissions.group_id", "submissions.student_id");
  const work = db
    .selectFrom("submissions")
    .innerJoin("submission_attempts", (join) =>
      join
        .onRef("submission_attempts.submission_id", "=", "submissions.id")
        .onRef("submission_attempts.attempt", "=", "submissions.attempt"),
    )
    .select("submissions.assignment_id as id")
    .where(
      "submissions.assignment_id",
      "in",
      assignments.map(({ id }) => id),
    )
    .where("submissions.withdrawn_at", "is", null)
    .where(isAmong("submissions.student_id", among))
    .where((each) =>
      each.or([isCurrent(each), each("submissions.assignment_id", "in", hiddenAssignments(db, courseId))]),
    );
  const totals = await work
    .innerJoin("assignments", "assignments.id", "submissions.assignment_id")
    .leftJoin("grades", (join) =>
      join
        .onRef("grades.submission_id", "=", "submissions.id")
        .onRef("grades.student_id", "=", "submissions.student_id")
        .onRef("grades.attempt", "=", "submissions.attempt"),
    )
    .select((each) => [
      each.fn.countAll().as("submitted"),
      each.fn
        .countAll()
        .filterWhereRef("submission_attempts.received_at", ">", "assignments.due_at")
        .as("late"),
      each.fn.countAll().filterWhere("grades.attempt", "is", null).as("toGrade"),
      each.fn.sum(each.case().when(isCurrent(each)).then(0).else(1).end()).as("departed"),
    ])
    .groupBy("submissions.assignment_id")
    .execute();
  const ofSpecial = work
    .select((each) => [owner(each).as("ownerKey"), "submission_attempts.received_at"])
    .where((each) => each(owner(each), "in", special));
  return {
    totals: new Map(totals.map((row) => [row.id, row])),
    specialWork: Map.groupBy(special.length === 0 ? [] : await ofSpecial.execute(), (row) => row.id),
  };
}
