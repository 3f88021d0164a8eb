/** Reading activity for progress reports: of one student, of a whole course by student, and what is new. */

import type { Kysely } from "kysely";
import { exactTime, type Time } from "#base/time.ts";
import type { NewsQuestion, NewThing } from "#contributions/news.ts";
import type {
  OwnReading,
  ReaderQuestion,
  StartedQuestion,
  StartedReading,
  StudentReading,
} from "#contributions/reading.ts";
import { oncePerSnapshot } from "#engines/store/once-per-snapshot.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { membersOfGroups } from "#slices/courses/api.ts";
import { openMaterials } from "../contents/open-materials.ts";
import type { Material } from "../schema.ts";
import type { MaterialsTable, MaterialsTables } from "../tables.ts";
import { recentReading } from "./list-recent-reading.ts";
import { materialsAsSeen, seenModuleIds, studentViewer } from "./viewing.ts";

type Db = Kysely<MaterialsTables>;

/** One statement for each course, so that its class shares the rows. */
async function rowsInSeenModules(database: Database, courseId: string): Promise<MaterialsTable[]> {
  return tablesOf<MaterialsTables>(database)
    .selectFrom("materials")
    .selectAll()
    .where("course_id", "=", courseId)
    .where("module_id", "in", await seenModuleIds(database, courseId))
    .where("removed_at", "is", null)
    .orderBy("module_id")
    .orderBy("place")
    .orderBy("id")
    .execute();
}

const loaderWith = (slices: Contributors) =>
  oncePerSnapshot(
    async (database, courseIds: readonly string[], studentId: string, isForGraders: boolean, now: Time) => {
      const rows: MaterialsTable[] = [];
      for (const courseId of courseIds) rows.push(...(await rowsInSeenModules(database, courseId)));
      return materialsAsSeen(database, { ...studentViewer(studentId, { isForGraders }), slices }, rows, now);
    },
  );

/** A loader's arguments must be plain values, so each list of slices has its own loader. */
const loaders = new WeakMap<Contributors, ReturnType<typeof loaderWith>>();

type CoursesQuestion = Omit<ReaderQuestion, "courseId"> & { readonly courseIds: readonly string[] };

function materialsOfStudent(
  database: Database,
  { courseIds, studentId, isForGraders, now, slices }: CoursesQuestion,
) {
  const load = loaders.get(slices) ?? loaderWith(slices);
  loaders.set(slices, load);
  return load(database, courseIds, studentId, isForGraders, now);
}

/** The materials of a course as this student sees them, with locks and reading activity. */
export async function readingOfStudent(database: Database, question: ReaderQuestion): Promise<OwnReading[]> {
  const materials = await materialsOfStudent(database, { ...question, courseIds: [question.courseId] });
  return materials.map(ownReadingOf);
}

/** The same for several courses. The student's own rows are loaded once. */
export async function readingByCourse(
  database: Database,
  question: CoursesQuestion,
): Promise<ReadonlyMap<string, OwnReading[]>> {
  const materials = await materialsOfStudent(database, question);
  const courses = Map.groupBy(materials, ({ courseId }) => courseId);
  return new Map([...courses].map(([courseId, own]) => [courseId, own.map(ownReadingOf)]));
}

function ownReadingOf(material: Material): OwnReading {
  return {
    id: material.materialId,
    title: material.title,
    position: { moduleId: material.moduleId ?? "", order: material.order },
    state: stateOf(material),
    isCounted: countsForStudent(material),
    locks: material.locks,
    place: material.myReading?.place ?? null,
  };
}

function stateOf({ myReading, locks }: Material): OwnReading["state"] {
  if (myReading?.readAt != null) return "read";
  if (locks.length > 0) return "locked";
  return myReading === null ? "unread" : "opened";
}

/** Whether a material counts toward a student's progress. It doesn't if it is for another group or has closed. */
function countsForStudent({ locks }: Pick<Material, "locks">): boolean {
  return !locks.some(({ kind }) => kind === "group" || kind === "until");
}

/** Where the person left off, for the home page. */
export async function startedReading(
  database: Database,
  { actor, ...question }: StartedQuestion,
): Promise<StartedReading[]> {
  const materials = await recentReading(database, actor, question);
  return materials.map(({ materialId: id, courseId, title, pages, myReading }) => ({
    id,
    courseId,
    title,
    pages,
    place: myReading?.place ?? null,
    openedAt: myReading?.openedAt ?? exactTime(question.now),
  }));
}

/**
 * How much of a course's materials each student has read, counted like `countsForStudent`. Takes three queries, one of
 * them with a row per student.
 */
export async function readingOfCourse(
  database: Database,
  {
    courseId,
    studentIds,
    now,
  }: { readonly courseId: string; readonly studentIds: readonly string[]; readonly now: number },
): Promise<ReadonlyMap<string, StudentReading>> {
  const db = tablesOf<MaterialsTables>(database);
  const counted = await countedMaterials(db, {
    courseId,
    modules: await seenModuleIds(database, courseId),
    now,
  });
  const rules = await db
    .selectFrom("material_groups")
    .select(["material_id", "group_id"])
    .where("course_id", "=", courseId)
    .execute();
  const groupsOf = Map.groupBy(rules, ({ material_id }) => material_id);
  const forAll = counted.filter((id) => !groupsOf.has(id));
  const forGroups = counted.filter((id) => groupsOf.has(id));
  const members = await membersOfGroups(database, [...new Set(rules.map(({ group_id }) => group_id))]);
  const sums = await readByStudent(db, courseId, forAll);
  const opened = await lastOpened(db, courseId);
  const readInGroups = await readPairs(db, forGroups);
  return new Map(
    studentIds.map((studentId) => {
      const own = forGroups.filter((id) =>
        groupsOf.get(id)?.some(({ group_id }) => members.get(group_id)?.has(studentId) === true),
      );
      const read = own.filter((id) => readInGroups.has(`${id} ${studentId}`)).length;
      return [
        studentId,
        {
          expected: forAll.length + own.length,
          read: (sums.get(studentId) ?? 0) + read,
          lastOpenedAt: opened.get(studentId) ?? null,
        },
      ];
    }),
  );
}

/** Published materials in visible modules that haven't closed. */
async function countedMaterials(
  db: Db,
  {
    courseId,
    modules,
    now,
  }: { readonly courseId: string; readonly modules: readonly string[]; readonly now: number },
): Promise<string[]> {
  const rows = await db
    .selectFrom("materials")
    .select("id")
    .where("course_id", "=", courseId)
    .where("module_id", "in", modules)
    .where("removed_at", "is", null)
    .where((each) => each.or([each("published", "=", true), each("publish_at", "<=", now)]))
    .where((each) => each.or([each("available_until", "is", null), each("available_until", ">", now)]))
    .execute();
  return rows.map(({ id }) => id);
}

async function readByStudent(
  db: Db,
  courseId: string,
  materialIds: readonly string[],
): Promise<ReadonlyMap<string, number>> {
  if (materialIds.length === 0) return new Map();
  const rows = await db
    .selectFrom("material_readings")
    .select((each) => ["person_id", each.fn.count<number>("read_at").as("read")])
    .where("course_id", "=", courseId)
    .where("material_id", "in", materialIds)
    .groupBy("person_id")
    .execute();
  return new Map(rows.map((row) => [row.person_id, Number(row.read)]));
}

async function lastOpened(db: Db, courseId: string): Promise<ReadonlyMap<string, number>> {
  const rows = await db
    .selectFrom("material_readings")
    .select((each) => ["person_id", each.fn.max<number>("opened_at").as("at")])
    .where("course_id", "=", courseId)
    .groupBy("person_id")
    .execute();
  return new Map(rows.map((row) => [row.person_id, Number(row.at)]));
}

async function readPairs(db: Db, materialIds: readonly string[]): Promise<ReadonlySet<string>> {
  if (materialIds.length === 0) return new Set();
  const rows = await db
    .selectFrom("material_readings")
    .select(["material_id", "person_id"])
    .where("material_id", "in", materialIds)
    .where("read_at", "is not", null)
    .execute();
  return new Set(rows.map((row) => `${row.material_id} ${row.person_id}`));
}

/** What was released in these courses after `since` and is open to the actor, latest first. */
export async function materialsReleasedSince({
  database,
  actor,
  courses,
  since,
  limit,
  now,
  slices,
}: NewsQuestion): Promise<NewThing[]> {
  const courseIds = courses.map(({ courseId }) => courseId);
  const rows = await tablesOf<MaterialsTables>(database)
    .selectFrom("materials")
    .select(["id", "released_at as releasedAt"])
    .where("course_id", "in", courseIds)
    .where("removed_at", "is", null)
    .where("released_at", ">", since)
    .orderBy("released_at", "desc")
    .limit(limit)
    .execute();
  const open = await openMaterials(database, actor, { materialIds: rows.map(({ id }) => id), now, slices });
  return rows.flatMap(({ id, releasedAt }) => {
    const material = open.get(id);
    return material === undefined || releasedAt === null
      ? []
      : [{ id, courseId: material.courseId, title: material.title, at: releasedAt }];
  });
}
