/** Reads announcements as people see them. */
import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import type { Step } from "#kernel/declare/step.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { teaches } from "../access/course-access.ts";
import { loadCourseAccess } from "../access/load-course-access.ts";
import { loadAssigned } from "../assign/assigned.ts";
import { assignToOf } from "../assign/save-assign-to.ts";
import { announcementPosted, announcementPostedToSome } from "../events.ts";
import { studentIdsOf } from "../members/students.ts";
import type { AnnouncementsTable, CoursesTables } from "../tables.ts";
import { announcementFileOf, announcementFiles } from "./announcement-files.ts";
import type { Announcement, AnnouncementState, ReadCount } from "./announcement-schema.ts";

type Db = Kysely<CoursesTables>;

function stateOfAnnouncement({ posted }: Pick<AnnouncementsTable, "posted">): AnnouncementState {
  return posted ? "posted" : "scheduled";
}

/** The rows of one course as `actor` sees them, in the given order, with names, files and readers. */
export async function announcementsOf(
  db: Db,
  rows: readonly AnnouncementsTable[],
  actor: Actor,
): Promise<Announcement[]> {
  const [first] = rows;
  if (first === undefined) return [];
  const ids = rows.map((row) => row.id);
  const people = await peopleByIds(
    db,
    rows.map((row) => row.posted_by),
  );
  const files = await announcementFiles.list(db, { announcement_id: ids });
  const personId = actor.kind === "person" ? actor.personId : "";
  const read = await readBy(db, personId, ids);
  const counts = teaches(await loadCourseAccess(db, actor, first.course_id))
    ? await readCounts(db, first.course_id, ids)
    : null;
  return rows.map((row) => ({
    announcementId: row.id,
    courseId: row.course_id,
    title: row.title,
    body: row.body,
    postedBy: { personId: row.posted_by, name: people.get(row.posted_by)?.name ?? "" },
    postedAt: row.posted_at,
    needsDate: row.needs_date,
    removedAt: row.removed_at,
    state: stateOfAnnouncement(row),
    isPinned: row.pinned,
    isUnread: personId !== "" && row.posted && row.posted_by !== personId && !read.has(row.id),
    editedAt: row.edited_at,
    files: files.filter((file) => file.announcement_id === row.id).map(announcementFileOf),
    readers: counts === null ? null : (counts.get(row.id) ?? null),
    version: row.version,
  }));
}

/** One announcement as `actor` sees it. */
export async function announcementOf(db: Db, row: AnnouncementsTable, actor: Actor): Promise<Announcement> {
  const [announcement] = await announcementsOf(db, [row], actor);
  return present(announcement, "one row makes one announcement");
}

async function readBy(db: Db, personId: string, ids: readonly string[]): Promise<ReadonlySet<string>> {
  if (personId === "") return new Set();
  const rows = await db
    .selectFrom("announcement_reads")
    .select("announcement_id")
    .where("person_id", "=", personId)
    .where("announcement_id", "in", ids)
    .execute();
  return new Set(rows.map((row) => row.announcement_id));
}

/** How many current students have read each announcement. */
async function readCounts(
  db: Db,
  courseId: string,
  ids: readonly string[],
): Promise<ReadonlyMap<string, ReadCount>> {
  const { students } = await db
    .selectFrom("enrollments")
    .select((each) => each.fn.countAll<number>().as("students"))
    .where("course_id", "=", courseId)
    .where("role", "=", "student")
    .where("ended_at", "is", null)
    .executeTakeFirstOrThrow();
  const rows = await db
    .selectFrom("announcement_reads")
    .innerJoin("enrollments", (join) =>
      join
        .onRef("enrollments.course_id", "=", "announcement_reads.course_id")
        .onRef("enrollments.person_id", "=", "announcement_reads.person_id"),
    )
    .select((each) => ["announcement_id", each.fn.countAll<number>().as("read")])
    .where("announcement_id", "in", ids)
    .where("enrollments.role", "=", "student")
    .where("enrollments.ended_at", "is", null)
    .groupBy("announcement_id")
    .execute();
  const read = new Map(rows.map((row) => [row.announcement_id, Number(row.read)]));
  const counts = new Map(ids.map((id) => [id, { read: read.get(id) ?? 0, students: Number(students) }]));
  const assigned = await loadAssigned(db, [courseId]);
  const assignedIds = ids.filter((id) => assigned.ids.has(id));
  if (assignedIds.length === 0) return counts;
  const studentIds = [...(await studentIdsOf(db, courseId))];
  const reads = await db
    .selectFrom("announcement_reads")
    .select(["announcement_id", "person_id"])
    .where("announcement_id", "in", assignedIds)
    .execute();
  const readsById = Map.groupBy(reads, (row) => row.announcement_id);
  for (const id of assignedIds) {
    const recipients = new Set(studentIds.filter((each) => assigned.isFor(id, each)));
    const readers = (readsById.get(id) ?? []).filter((row) => recipients.has(row.person_id));
    counts.set(id, { read: readers.length, students: recipients.size });
  }
  return counts;
}

/** Sends the event for an announcement that has just been posted. */
export async function emitPosted(
  { tx, emit }: Pick<Step<CoursesTables>, "tx" | "emit">,
  row: Pick<AnnouncementsTable, "id" | "course_id" | "posted_by">,
): Promise<void> {
  const facts = { announcementId: row.id, courseId: row.course_id, postedBy: row.posted_by };
  if ((await assignToOf(tx, row.course_id, row.id)).everyoneElse) emit(announcementPosted, facts);
  else emit(announcementPostedToSome, facts);
}
