/** Terms, courses and enrollments as a roster sees them. They change by the same rules as by hand. */
import { present } from "#base/assert.ts";
import type { CourseRole } from "#contributions/membership.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { SyncedRecord, SyncStep } from "#kernel/imports/synced-record.ts";
import { courseArchived } from "../access/decide-in-course.ts";
import { addCourse } from "../course/create-course.ts";
import { foldKey } from "../course/keys.ts";
import { changeCourse } from "../course/update-course.ts";
import { endNow, enroll, findEnrollment, requireOtherInstructor } from "../members/enrollments.ts";
import { ensureSections, sectionNamesIn, sectionTexts } from "../sections/named-sections.ts";
import { setSections } from "../sections/section-members.ts";
import type { CoursesTables } from "../tables.ts";
import { addTerm } from "../terms/create-term.ts";
import { changeTerm } from "../terms/update-term.ts";

const own = (database: Database) => tablesOf<CoursesTables>(database);
const ownStep = (step: SyncStep) => ({ ...step, tx: own(step.tx) });

export type TermFields = { readonly name: string; readonly firstDay: string; readonly lastDay: string };

export const syncedTerms: SyncedRecord<TermFields> = {
  async load(database, ids) {
    const rows = await own(database)
      .selectFrom("terms")
      .select(["id", "name", "first_day as firstDay", "last_day as lastDay"])
      .where("id", "in", ids)
      .execute();
    return new Map(rows.map(({ id, ...fields }) => [id, fields]));
  },
  async match(database, { name }) {
    const terms = own(database).selectFrom("terms").select("id");
    return (await terms.where("name_key", "=", foldKey(name)).executeTakeFirst())?.id ?? null;
  },
  create: async (step, fields) => (await addTerm(ownStep(step), { ...fields, isCurrent: false })).termId,
  async update(step, id, fields) {
    const row = await own(step.tx)
      .selectFrom("terms")
      .selectAll()
      .where("id", "=", id)
      .executeTakeFirstOrThrow();
    await changeTerm(ownStep(step), row, fields);
  },
};

export type CourseFields = { readonly title: string; readonly code: string; readonly term: string };

/** Refuses if it's archived or in the trash. */
async function requireOpenCourse(database: Database, id: string) {
  const row = await own(database).selectFrom("courses").selectAll().where("id", "=", id).executeTakeFirst();
  if (row === undefined || row.trashed_at !== null || row.staged)
    throw new Refusal("not_found", "This course is in the trash, or is still being copied.");
  if (row.archived_at !== null) throw courseArchived();
  return row;
}

export const syncedCourses: SyncedRecord<CourseFields> = {
  async load(database, ids) {
    const rows = await own(database)
      .selectFrom("courses")
      .select(["id", "title", "code", "term"])
      .where("id", "in", ids)
      .execute();
    return new Map(rows.map(({ id, ...fields }) => [id, fields]));
  },
  async match(database, { code, term }) {
    const row = await own(database)
      .selectFrom("courses")
      .select("id")
      .where("code_key", "=", foldKey(code))
      .where("term_key", "=", foldKey(term))
      .executeTakeFirst();
    return row?.id ?? null;
  },
  // A draft, so that students don't see it while it's empty.
  create: async (step, fields) =>
    (await addCourse(ownStep(step), { ...fields, summary: "", published: false })).id,
  update: async (step, id, fields) =>
    changeCourse(ownStep(step), await requireOpenCourse(step.tx, id), fields),
};

export type EnrollmentFields = {
  readonly courseId: string;
  readonly personId: string;
  readonly role: CourseRole;
  readonly status: "active" | "removed";
  /** As `sectionsText` writes them. Missing for none. */
  readonly sections?: string;
};

async function saveEnrollment(
  given: SyncStep,
  { status, sections, ...who }: EnrollmentFields,
): Promise<string> {
  const step = ownStep(given);
  await requireOpenCourse(step.tx, who.courseId);
  if (status === "active") {
    const ids =
      sections === undefined ? null : await ensureSections(step, who.courseId, sectionNamesIn(sections));
    const { id } = await enroll(step, { ...who, origin: "import", by: step.by });
    if (ids !== null) await setSections(step, who.courseId, new Map([[who.personId, ids]]));
    return id;
  }
  const row = present(await findEnrollment(step.tx, who.courseId, who.personId), "the caller has loaded it");
  if (row.ended_at !== null) return row.id;
  if (row.role === "instructor") await requireOtherInstructor(step.tx, row);
  return (await endNow(step, row, step.by)).id;
}

export const syncedEnrollments: SyncedRecord<EnrollmentFields> = {
  async load(database, ids) {
    const rows = await own(database)
      .selectFrom("enrollments")
      .select(["id", "course_id as courseId", "person_id as personId", "role", "ended_at"])
      .where("id", "in", ids)
      .execute();
    const loaded = new Map<string, EnrollmentFields>();
    for (const [courseId, members] of Map.groupBy(rows, (row) => row.courseId)) {
      const texts = await sectionTexts(
        database,
        courseId,
        members.map(({ personId }) => personId),
      );
      for (const { id, ended_at, ...fields } of members) {
        const sections = texts?.get(fields.personId);
        loaded.set(id, {
          ...fields,
          ...(sections && { sections }),
          status: ended_at === null ? "active" : "removed",
        });
      }
    }
    return loaded;
  },
  match: async (database, { courseId, personId }) =>
    (await findEnrollment(own(database), courseId, personId))?.id ?? null,
  create: saveEnrollment,
  update: async (step, _id, fields) => void (await saveEnrollment(step, fields)),
};
