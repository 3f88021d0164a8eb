/** Loads the rows of classes, and checks what all operations on them check. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { classDurationMsMax, type LiveClass } from "../schema.ts";
import type { ClassRow, LiveClassesTables } from "../tables.ts";

export function selectClasses(database: Database) {
  return tablesOf<LiveClassesTables>(database).selectFrom("live_classes").selectAll();
}

/** The classes among `ids`. */
export async function classesByIds(database: Database, ids: readonly string[]): Promise<ClassRow[]> {
  return ids.length === 0 ? [] : selectClasses(database).where("id", "in", ids).execute();
}

/** The stage of a class, or undefined if it has never been started. */
export function stageOfClass(database: Database, classId: string) {
  return tablesOf<LiveClassesTables>(database)
    .selectFrom("live_class_stages")
    .selectAll()
    .where("class_id", "=", classId)
    .executeTakeFirst();
}

/** The row for the API. */
export function shownClass(row: ClassRow): LiveClass {
  return {
    classId: row.id,
    courseId: row.course_id,
    title: row.title,
    description: row.description,
    meetingUrl: row.meeting_url,
    isInRoom: row.in_room === true,
    startsAt: row.starts_at,
    endsAt: row.ends_at,
    state: row.live_since !== null ? "live" : row.ended_at !== null ? "ended" : "scheduled",
    version: row.version,
  };
}

/** Refuses an end before the start, and classes that are too long. */
export function requireTimes(startsAt: number, endsAt: number): void {
  if (endsAt <= startsAt) throw invalidField("endsAt", "The end must be after the start.");
  if (endsAt - startsAt > classDurationMsMax)
    throw invalidField("endsAt", "A class can last at most 12 hours. Split it into several.");
}

/** Refuses with `class_is_live`. */
export function requireNotLive(row: ClassRow): void {
  if (row.live_since !== null) throw new Refusal("class_is_live", "This class is still live. End it first.");
}
