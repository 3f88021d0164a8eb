/** The storage that a course's files use, and its limit. Submissions are counted but never refused. */
import type { Kysely } from "kysely";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { CourseBytes } from "#kernel/course-life.ts";
import { Refusal } from "#kernel/errors.ts";
import type { Slice } from "#kernel/slice.ts";
import { announcementFiles } from "./announcement-files.ts";
import { type CourseStorage, courseBytesDefault } from "./schema.ts";
import type { CoursesTables } from "./tables.ts";

type Db = Kysely<CoursesTables>;
export const defaultsId = "school";

/** The school's default limit. */
export async function schoolBytesMax(db: Db): Promise<number> {
  const row = await db
    .selectFrom("course_defaults")
    .select("storage_bytes_max as bytesMax")
    .where("id", "=", defaultsId)
    .executeTakeFirst();
  return row?.bytesMax ?? courseBytesDefault;
}

/** Bytes used by each course, in all slices. */
export async function bytesOf(
  db: Db,
  slices: readonly Slice[],
  courseIds: readonly string[],
): Promise<ReadonlyMap<string, CourseBytes>> {
  const sums = new Map(courseIds.map((id) => [id, { taught: 0, handedIn: 0 }]));
  if (courseIds.length === 0) return sums;
  for (const { course } of slices)
    for (const [id, bytes] of (await course?.bytes(db as never, courseIds)) ?? []) {
      const before = sums.get(id) ?? { taught: 0, handedIn: 0 };
      sums.set(id, {
        taught: before.taught + bytes.taught,
        handedIn: before.handedIn + bytes.handedIn,
      });
    }
  return sums;
}

export function storageOf(
  course: { readonly id: string; readonly storage_bytes_max: number | null },
  bytes: CourseBytes | undefined,
  schoolMax: number,
): CourseStorage {
  const { taught = 0, handedIn = 0 } = bytes ?? {};
  const bytesMax = course.storage_bytes_max ?? schoolMax;
  return {
    courseId: course.id,
    bytes: taught,
    handedInBytes: handedIn,
    bytesMax,
    bytesLeft: Math.max(0, bytesMax - taught),
    isOwnLimit: course.storage_bytes_max !== null,
  };
}

interface Wanted {
  readonly courseId: string;
  readonly used: number;
  readonly more: number;
}

/** The same for other slices, which pass what they have `used`. Adds the files of announcements. */
export async function requireRoom(database: Database, wanted: Wanted): Promise<void> {
  const own = (await announcementFiles.bytes(tablesOf<CoursesTables>(database), [wanted.courseId])).get(
    wanted.courseId,
  );
  await requireFits(database, { ...wanted, used: wanted.used + (own ?? 0) });
}

/** Refuses `more` bytes if the course would exceed its limit with what is already `used`. */
export async function requireFits(database: Database, { courseId, used, more }: Wanted): Promise<void> {
  const db = tablesOf<CoursesTables>(database);
  const { storage_bytes_max } = await db
    .selectFrom("courses")
    .select("storage_bytes_max")
    .where("id", "=", courseId)
    .executeTakeFirstOrThrow();
  const bytesMax = storage_bytes_max ?? (await schoolBytesMax(db));
  if (used + more <= bytesMax) return;
  const left = Math.max(0, bytesMax - used);
  throw new Refusal(
    "course_storage_full",
    `This file has ${megabytes(more)}, but the course has only ${megabytes(left)} of its ${megabytes(bytesMax)} left. Remove some files, or ask an admin for more storage.`,
    { kind: "too_large" },
  );
}

/** Refuses `more` bytes from instructors if all slices together leave no room. */
export async function requireCourseRoom(
  database: Database,
  {
    slices,
    courseId,
    more,
  }: { readonly slices: readonly Slice[]; readonly courseId: string; readonly more: number },
): Promise<void> {
  const bytes = await bytesOf(tablesOf<CoursesTables>(database), slices, [courseId]);
  await requireRoom(database, { courseId, used: bytes.get(courseId)?.taught ?? 0, more });
}

function megabytes(bytes: number): string {
  return `${(bytes / 1_000_000).toFixed(bytes < 10_000_000 ? 1 : 0)} MB`;
}
