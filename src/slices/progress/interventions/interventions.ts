/** Reads and deletes interventions, and decides who sees a message. */
import type { Kysely } from "kysely";
import type { CourseAccess } from "#contributions/membership.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { belongs, courseRow, type InCourse, teaches, visibleStudents } from "#slices/courses/api.ts";
import { namesOf } from "#slices/identity/api.ts";
import type { ClassSituation } from "../dashboard/decisions.ts";
import { subjectTitles } from "../dashboard/subjects.ts";
import type { Sources } from "../sources.ts";
import type { InterventionsTable, ProgressTables } from "../tables.ts";
import { followUpMs, type Intervention, namesShownMax } from "./schema.ts";

export const interventionRows = courseRow<ProgressTables>()({
  table: "interventions",
  noun: "intervention",
  idField: "interventionId",
});

/** Who an intervention was for. Empty if it was for the whole class. */
export async function contactedIn(database: Database, interventionId: string): Promise<string[]> {
  const rows = await tablesOf<ProgressTables>(database)
    .selectFrom("intervention_students")
    .select("student_id")
    .where("intervention_id", "=", interventionId)
    .orderBy("student_id")
    .execute();
  return rows.map(({ student_id }) => student_id);
}

/** A message is for its recipients and the people who teach the course. Observers never see it. */
export async function seesMessage(
  database: Database,
  { actor, access }: { readonly actor: Actor; readonly access: CourseAccess },
  row: Pick<InterventionsTable, "id" | "course_id" | "action">,
): Promise<boolean> {
  if (row.action !== "message" || !belongs(access)) return false;
  if (teaches(access))
    return (await visibleInterventions(database, { courseId: row.course_id, access }))?.has(row.id) ?? true;
  const own = await tablesOf<ProgressTables>(database)
    .selectFrom("intervention_students")
    .select("student_id")
    .where("intervention_id", "=", row.id)
    .where("student_id", "=", actor.kind === "person" ? actor.personId : "")
    .executeTakeFirst();
  return own !== undefined;
}

/** What the interventions of the last 14 days cover. Any contact with a student covers "may need help". */
export async function loadHandled(
  db: Kysely<ProgressTables>,
  courseId: string,
  now: number,
): Promise<ClassSituation["isHandled"]> {
  const rows = await db
    .selectFrom("interventions")
    .leftJoin("intervention_students", "intervention_id", "interventions.id")
    .select(["subject_id", "student_id"])
    .where("course_id", "=", courseId)
    .where("created_at", ">", now - followUpMs)
    .execute();
  const covered = new Set(rows.map((row) => `${row.subject_id} ${row.student_id ?? ""}`));
  const contacted = new Set(rows.map((row) => row.student_id));
  return (topic, subjectId, studentId = "") =>
    topic === "needs_help" ? contacted.has(studentId) : covered.has(`${subjectId} ${studentId}`);
}

/** Interventions of one course, for the API. */
export async function describeInterventions(
  sources: Sources,
  rows: readonly InterventionsTable[],
): Promise<Intervention[]> {
  const described: Intervention[] = [];
  const titles = new Map<string, ReadonlyMap<string, string>>();
  for (const row of rows) {
    if (!titles.has(row.topic)) titles.set(row.topic, await subjectTitles(sources, row.course_id, row.topic));
    const title = titles.get(row.topic)?.get(row.subject_id);
    const studentIds = await contactedIn(sources.db, row.id);
    const shown = studentIds.slice(0, namesShownMax);
    const nameOf = await namesOf(sources.db, [row.created_by, ...shown]);
    described.push({
      interventionId: row.id,
      action: row.action,
      topic: row.topic,
      subject: title === undefined ? null : { subjectId: row.subject_id, title },
      title: row.title,
      count: studentIds.length,
      students: shown.map((personId) => ({ personId, name: nameOf(personId) })),
      by: { personId: row.created_by, name: nameOf(row.created_by) },
      at: row.created_at,
      outcomeAt: row.created_at + followUpMs,
    });
  }
  return described;
}

export async function deleteIntervention(tx: Kysely<ProgressTables>, interventionId: string): Promise<void> {
  await tx.deleteFrom("intervention_students").where("intervention_id", "=", interventionId).execute();
  await tx.deleteFrom("interventions").where("id", "=", interventionId).execute();
}

/** The ids of the interventions that a limited assistant sees: those only for their students. Undefined for other staff. */
export async function visibleInterventions(
  database: Database,
  found: InCourse,
): Promise<ReadonlySet<string> | undefined> {
  const among = await visibleStudents(database, found);
  if (among === undefined) return undefined;
  const rows = await tablesOf<ProgressTables>(database)
    .selectFrom("interventions")
    .innerJoin("intervention_students", "intervention_id", "interventions.id")
    .select(["id", "student_id"])
    .where("course_id", "=", found.courseId)
    .execute();
  const hidden = rows.filter((row) => !among.has(row.student_id));
  return new Set(rows.map(({ id }) => id)).difference(new Set(hidden.map(({ id }) => id)));
}
