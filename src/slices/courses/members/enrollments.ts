/** Writes enrollments: one row per person and course that can be started, changed, ended and restarted. */

import type { Kysely } from "kysely";
import { lookUp } from "#base/look-up.ts";
import type { CourseRole } from "#contributions/membership.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { type Parameter, prepared, preparedForRow } from "#kernel/declare/prepared.ts";
import { type Person, peopleByIds, personById } from "#slices/identity/api.ts";
import { enrollmentEnded, enrollmentRoleChanged, enrollmentStarted } from "../events.ts";
import { leaveGroupsOfCourse, membershipIn, placeInGroup, type Writing } from "../groups/group-members.ts";
import { type Enrollment, type EnrollmentOrigin, enrollmentsMax } from "../schema.ts";
import { sectionIdsByPerson } from "../sections/sections-of-people.ts";
import type { CoursesTables, EnrollmentsTable } from "../tables.ts";
import { splitAbsences } from "./absences.ts";

type Db = Kysely<CoursesTables>;

const enrollmentIn = prepared<CoursesTables>()((db, p: Parameter<{ courseId: string; personId: string }>) =>
  db
    .selectFrom("enrollments")
    .selectAll()
    .where("person_id", "=", p("personId"))
    .where("course_id", "=", p("courseId")),
);

const insertEnrollment = preparedForRow<CoursesTables, Omit<EnrollmentsTable, "limited" | "absences">>()(
  (db, row) => db.insertInto("enrollments").values(row as EnrollmentsTable),
);

export interface EnrollOptions {
  readonly courseId: string;
  readonly personId: string;
  readonly role: CourseRole;
  readonly origin: EnrollmentOrigin;
  /** The link or import that they came from. */
  readonly originId?: string;
  /** Who did it, as stored in rows. */
  readonly by: string;
}

/**
 * Adds someone to a course with a role. If they already have it, nothing changes, so it's safe to repeat. Another role
 * is changed. An ended enrollment is brought back.
 */
export async function enroll(
  writing: Writing,
  { courseId, personId, role, origin, originId, by }: EnrollOptions,
): Promise<EnrollmentsTable> {
  const { tx, now, newId, emit } = writing;
  const known = await findEnrollment(tx, courseId, personId);
  if (known !== null && known.ended_at === null) {
    if (known.role === role) return known;
    if (known.role === "instructor") await requireOtherInstructor(tx, known);
    // A role that someone else gave here no longer follows the platform.
    const isGivenHere = known.origin === "lti" && by !== personId;
    return changeRole(writing, known, { role, origin: isGivenHere ? origin : known.origin }, by);
  }
  const way = { role, origin, origin_id: originId ?? null };
  if (known !== null) return bringBack(writing, known, way, by);
  await requireRoom(tx, courseId);
  const row = {
    id: newId(),
    course_id: courseId,
    person_id: personId,
    ...way,
    since: now,
    ended_at: null,
    ended_by: null,
  };
  await insertEnrollment(tx, row);
  emit(enrollmentStarted, { enrollmentId: row.id, courseId, personId, role, origin, isFirst: true });
  return { ...row, limited: null, absences: [] };
}

/**
 * The one way back into a course. It restores the person's groups, and keeps their sections, their work and when they
 * first joined. So what they had missed is still missing, and what fell due while they were away isn't.
 */
export async function bringBack(
  writing: Writing,
  known: EnrollmentsTable,
  way: Partial<Pick<EnrollmentsTable, "role" | "origin" | "origin_id">>,
  by: string,
): Promise<EnrollmentsTable> {
  const { id, course_id: courseId, person_id: personId } = known;
  if (known.ended_at === null) return known;
  await requireRoom(writing.tx, courseId);
  const row = await continueAs(writing, known, { ...way, ended_at: null, ended_by: null }, by);
  writing.emit(enrollmentStarted, {
    enrollmentId: id,
    courseId,
    personId,
    role: row.role,
    origin: row.origin,
    isFirst: false,
  });
  return row;
}

/** Saves a return or another role. Time in any role but student is an absence, and ending it restores their groups. */
async function continueAs(
  writing: Writing,
  known: EnrollmentsTable,
  changes: Partial<EnrollmentsTable>,
  by: string,
): Promise<EnrollmentsTable> {
  const { tx, now } = writing;
  const { course_id: courseId, person_id: personId } = known;
  const isStudent = (changes.role ?? known.role) === "student";
  const { earlier, current } = splitAbsences(known, now);
  const absences = [...earlier, isStudent ? { ...current, until: now } : current];
  await tx
    .updateTable("enrollments")
    .set({ ...changes, absences })
    .where("id", "=", known.id)
    .execute();
  const row = { ...known, ...changes, absences };
  if (!isStudent) return row;
  const left = await tx
    .selectFrom("former_group_members")
    .innerJoin("course_groups", "course_groups.id", "former_group_members.group_id")
    .innerJoin("group_sets", "group_sets.id", "former_group_members.group_set_id")
    .select(["former_group_members.group_id as groupId", "group_sets.id as groupSetId"])
    .where("former_group_members.person_id", "=", personId)
    .where("former_group_members.until", "=", current.from)
    .where("group_sets.course_id", "=", courseId)
    .where("course_groups.removed_at", "is", null)
    .execute();
  for (const { groupId, groupSetId } of left)
    if ((await membershipIn(tx, groupSetId, personId)) === null)
      await placeInGroup(writing, { courseId, groupSetId, groupId, personId }, by);
  return row;
}

/**
 * Enrolls someone who has asked to join, unless they are in the course. Refuses with `enrollment_ended` or
 * `course_full`.
 */
export async function joinCourseAs(
  step: Omit<Writing, "tx"> & { readonly tx: Database },
  options: Omit<EnrollOptions, "by">,
): Promise<void> {
  const writing = { ...step, tx: tablesOf<CoursesTables>(step.tx) };
  const known = await findEnrollment(writing.tx, options.courseId, options.personId);
  if (known?.ended_at != null) throw enrollmentEndedRefusal();
  if (known === null) await enroll(writing, { ...options, by: options.personId });
}

const lowestFirst: readonly CourseRole[] = ["observer", "student", "teaching_assistant", "instructor"];

/** Follows a demotion in the system that an enrollment came from, even for the only instructor, or in an archived course. */
export async function lowerRole(
  step: Omit<Writing, "tx"> & { readonly tx: Database },
  { courseId, personId, role, origin }: Omit<EnrollOptions, "by">,
): Promise<void> {
  const writing = { ...step, tx: tablesOf<CoursesTables>(step.tx) };
  const known = await findEnrollment(writing.tx, courseId, personId);
  if (known === null || known.ended_at !== null) return;
  if (lowestFirst.indexOf(role) >= lowestFirst.indexOf(known.role)) return;
  if (known.origin === origin || (await isDemotedCreator(step.tx, known)))
    await changeRole(writing, known, { role, origin }, personId);
}

/**
 * Whether a course's creator is no longer an instructor or admin of the school. Their course role came only from that school
 * role, which the external system can withdraw.
 */
async function isDemotedCreator(database: Database, row: EnrollmentsTable): Promise<boolean> {
  if (row.origin !== "creator") return false;
  const person = await personById(database, row.person_id);
  return !person?.roles.some((role) => role === "instructor" || role === "admin");
}

async function changeRole(
  writing: Writing,
  known: EnrollmentsTable,
  changes: Pick<EnrollmentsTable, "role" | "origin">,
  by: string,
): Promise<EnrollmentsTable> {
  const who = { courseId: known.course_id, personId: known.person_id };
  if (known.role === "student") await leaveGroupsOfCourse(writing, who, by);
  const row = await continueAs(writing, known, changes, by);
  writing.emit(enrollmentRoleChanged, { enrollmentId: known.id, ...who, role: changes.role });
  return row;
}

/** Ends an active enrollment. The person loses access and leaves their groups. Their work is kept. */
export async function endNow(writing: Writing, row: EnrollmentsTable, by: string): Promise<EnrollmentsTable> {
  const { tx, now, emit } = writing;
  const ended = { ended_at: now, ended_by: by };
  await tx.updateTable("enrollments").set(ended).where("id", "=", row.id).execute();
  const who = { courseId: row.course_id, personId: row.person_id };
  await leaveGroupsOfCourse(writing, who, by);
  emit(enrollmentEnded, { enrollmentId: row.id, ...who });
  return { ...row, ...ended };
}

/** The enrollment of a person in a course, active or ended, or null. */
export async function findEnrollment(
  db: Db,
  courseId: string,
  personId: string,
): Promise<EnrollmentsTable | null> {
  const [row] = await enrollmentIn(db, { courseId, personId });
  return row ?? null;
}

/** The refusal for people who have left a course and try to rejoin on their own. */
export function enrollmentEndedRefusal(): Refusal {
  return new Refusal("enrollment_ended", "You've left this course. Ask an instructor to enroll you again.");
}

/** Refuses if the course would have no instructor left, because only admins could manage it then. */
export async function requireOtherInstructor(db: Db, leaving: EnrollmentsTable): Promise<void> {
  const other = await db
    .selectFrom("enrollments")
    .select("id")
    .where("course_id", "=", leaving.course_id)
    .where("role", "=", "instructor")
    .where("ended_at", "is", null)
    .where("id", "!=", leaving.id)
    .limit(1)
    .executeTakeFirst();
  if (other === undefined)
    throw new Refusal("last_instructor", "This is the course's only instructor. Enroll another one first.");
}

/** Enrollments of one course for the API, with all names in one query. */
export async function enrollmentsOf(db: Db, rows: readonly EnrollmentsTable[]): Promise<Enrollment[]> {
  const people = await peopleByIds(
    db,
    rows.map((row) => row.person_id),
  );
  const labels = await originLabels(db, rows);
  const sections = await sectionIdsByPerson(
    db,
    [...new Set(rows.map((row) => row.course_id))],
    [...people.keys()],
  );
  return rows.map((row) => ({
    ...enrollmentOf(row, people.get(row.person_id)),
    sectionIds: [...(sections.get(row.person_id) ?? [])],
    originLabel: lookUp(labels, row.origin_id) ?? null,
  }));
}

/** The names of the links and imports that these came from, by id. */
async function originLabels(db: Db, rows: readonly EnrollmentsTable[]): Promise<ReadonlyMap<string, string>> {
  const idsOf = (origin: EnrollmentOrigin) => [
    ...new Set(rows.flatMap((row) => (row.origin === origin ? (row.origin_id ?? []) : []))),
  ];
  const [links, imports] = [idsOf("link"), idsOf("import")];
  const labels = new Map<string, string>();
  if (links.length > 0)
    for (const { id, label } of await db
      .selectFrom("course_links")
      .select(["id", "label"])
      .where("id", "in", links)
      .execute())
      labels.set(id, label);
  if (imports.length > 0)
    for (const { id, file_name } of await db
      .selectFrom("roster_imports")
      .select(["id", "file_name"])
      .where("id", "in", imports)
      .execute())
      labels.set(id, file_name);
  return labels;
}

function enrollmentOf(
  row: EnrollmentsTable,
  person: Person | undefined,
): Omit<Enrollment, "originLabel" | "sectionIds"> {
  return {
    enrollmentId: row.id,
    courseId: row.course_id,
    personId: row.person_id,
    name: person?.name ?? "",
    sortName: person?.sortName ?? "",
    email: person?.email ?? "",
    role: row.role,
    isLimited: row.role === "teaching_assistant" && row.limited === true,
    origin: row.origin,
    active: person?.active ?? false,
    hasJoined: person?.hasJoined ?? false,
    since: row.since,
    endedAt: row.ended_at,
  };
}

/** The number of people currently in the course. */
export async function memberCount(db: Db, courseId: string): Promise<number> {
  const { count } = await db
    .selectFrom("enrollments")
    .select((each) => each.fn.countAll<number>().as("count"))
    .where("course_id", "=", courseId)
    .where("ended_at", "is", null)
    .executeTakeFirstOrThrow();
  return Number(count);
}

/** Refuses with `course_full` if no one else can join. */
export async function requireRoom(db: Db, courseId: string): Promise<void> {
  if ((await memberCount(db, courseId)) >= enrollmentsMax)
    throw new Refusal("course_full", `A course can have at most ${enrollmentsMax} people.`);
}
