/** Who is in which section, and which students a member of the staff may see. */

import { type Expression, expressionBuilder, type SqlBool } from "kysely";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { isLimited } from "../access/course-access.ts";
import type { InCourse } from "../access/decide-in-course.ts";
import { staffRoles } from "../schema.ts";
import type { CoursesTables } from "../tables.ts";
import type { SectionName } from "./section-schema.ts";

/** Puts "Lab 2" before "Lab 10". */
const naturalOrder = new Intl.Collator("en", { numeric: true });

/** The sections of a course, by name. */
export async function sectionsOf(database: Database, courseId: string): Promise<SectionName[]> {
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("sections")
    .select(["id as sectionId", "name"])
    .where("course_id", "=", courseId)
    .execute();
  return rows.toSorted((a, b) => naturalOrder.compare(a.name, b.name));
}

/** The ids of each person's sections in these courses. Includes staff, and people who have left. */
export async function sectionIdsByPerson(
  database: Database,
  courseIds: readonly string[],
  personIds?: readonly string[],
): Promise<ReadonlyMap<string, readonly string[]>> {
  const byPerson = new Map<string, string[]>();
  if (courseIds.length === 0 || personIds?.length === 0) return byPerson;
  const all = tablesOf<CoursesTables>(database)
    .selectFrom("section_members")
    .select(["person_id", "section_id"])
    .where("course_id", "in", courseIds)
    .orderBy("section_id");
  for (const row of await (personIds === undefined ? all : all.where("person_id", "in", personIds)).execute())
    byPerson.set(row.person_id, [...(byPerson.get(row.person_id) ?? []), row.section_id]);
  return byPerson;
}

/**
 * The people whose work someone may see, narrowed to one section if they ask for it. Undefined means everyone, and
 * costs no query. Use it to filter a list of students, because it also has the sections' staff and former students.
 */
export async function visibleStudents(
  database: Database,
  { courseId, access }: InCourse,
  sectionId?: string,
): Promise<ReadonlySet<string> | undefined> {
  if (sectionId === undefined && !isLimited(access)) return undefined;
  const byPerson = await sectionIdsByPerson(database, [courseId]);
  const ownIds = isLimited(access) ? (byPerson.get(access.limitedId) ?? []) : undefined;
  const isShown = (id: string) => (sectionId ?? id) === id && (ownIds?.includes(id) ?? true);
  return peopleInSections(byPerson, isShown);
}

/** The people who are in at least one section that `isWanted` accepts. */
export const peopleInSections = (
  byPerson: ReadonlyMap<string, readonly string[]>,
  isWanted: (sectionId: string) => boolean,
) => new Set([...byPerson].flatMap(([personId, ids]) => (ids.some(isWanted) ? [personId] : [])));

/**
 * The other way around: the instructors and teaching assistants who may see this student's work. For anonymous work,
 * pass the student's sections from `sectionsInAnonymousWork`.
 */
export async function staffOfStudent(
  database: Database,
  courseId: string,
  studentId: string,
  sectionIds?: readonly string[],
): Promise<string[]> {
  const staff = await tablesOf<CoursesTables>(database)
    .selectFrom("enrollments")
    .select(["person_id", "role", "limited"])
    .where("course_id", "=", courseId)
    .where("role", "in", staffRoles)
    .where("ended_at", "is", null)
    .orderBy("id")
    .execute();
  const sections = await sectionIdsByPerson(
    database,
    [courseId],
    [studentId, ...staff.map((row) => row.person_id)],
  );
  const sharesSection = (id: string) =>
    sections.get(id)?.some((each) => (sectionIds ?? sections.get(studentId))?.includes(each));
  return staff
    .filter((row) => row.role === "instructor" || !row.limited || sharesSection(row.person_id))
    .map((row) => row.person_id);
}

/** Those of `ids` that are in `among`, as `visibleStudents` returns it. */
export function onlyAmong<Ids extends ReadonlySet<string> | undefined>(
  ids: Ids,
  among: ReadonlySet<string> | undefined,
): Ids | ReadonlySet<string> {
  return among === undefined ? ids : (ids?.intersection(among) ?? among);
}

/** The same as a condition for queries. */
export function isAmong(column: string, among: ReadonlySet<string> | undefined): Expression<SqlBool> {
  const each = expressionBuilder<Record<string, Record<string, string>>, string>();
  // A list in SQL can't be empty.
  return among === undefined ? each.and([]) : each(column, "in", ["", ...among]);
}
