/** The storage that a course's files use, and its limit. Students have their own limits (`requireOwnStorage`). */

import type { Kysely } from "kysely";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { CourseBytes } from "#kernel/declare/course-life.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { type CourseStorage, courseBytesDefault } from "../schema.ts";
import type { CoursesTables } from "../tables.ts";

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
  const sums = new Map(courseIds.map((id) => [id, { taught: 0, submitted: 0 }]));
  if (courseIds.length === 0) return sums;
  for (const { course } of slices)
    for (const [id, bytes] of (await course?.bytes(db as never, courseIds)) ?? []) {
      const before = sums.get(id) ?? { taught: 0, submitted: 0 };
      sums.set(id, {
        taught: before.taught + bytes.taught,
        submitted: before.submitted + bytes.submitted,
      });
    }
  return sums;
}

export function storageOf(
  course: { readonly id: string; readonly storage_bytes_max: number | null },
  bytes: CourseBytes | undefined,
  schoolMax: number,
): CourseStorage {
  const { taught = 0, submitted = 0 } = bytes ?? {};
  const bytesMax = course.storage_bytes_max ?? schoolMax;
  return {
    courseId: course.id,
    bytes: taught,
    submittedBytes: submitted,
    bytesMax,
    bytesLeft: Math.max(0, bytesMax - taught),
    isOwnLimit: course.storage_bytes_max !== null,
  };
}

/** Refuses `more` bytes from instructors if the files of all slices together leave no room for them. */
export async function requireStorage(
  { tx, slices }: { readonly tx: Database; readonly slices: readonly Slice[] },
  courseId: string,
  more: number,
): Promise<void> {
  const db = tablesOf<CoursesTables>(tx);
  const used = (await bytesOf(db, slices, [courseId])).get(courseId)?.taught ?? 0;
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

function megabytes(bytes: number): string {
  return `${(bytes / 1_000_000).toFixed(bytes < 10_000_000 ? 1 : 0)} MB`;
}
