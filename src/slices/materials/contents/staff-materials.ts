/** The materials that only staff have written. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { isRecording } from "../captions/captions.ts";
import type { MaterialsTables } from "../tables.ts";

/** Their ids, drafts included. Recordings are left out, because students may speak in them. */
export async function writtenByStaff(database: Database, courseId: string): Promise<ReadonlySet<string>> {
  const rows = await tablesOf<MaterialsTables>(database)
    .selectFrom("materials")
    .select(["id", "media_type", "quotes_students"])
    .where("course_id", "=", courseId)
    .execute();
  return new Set(
    rows.filter((row) => !row.quotes_students && !isRecording(row.media_type)).map(({ id }) => id),
  );
}

/** Whether one of these passages of materials can have students' words. Ask before a model gets them (`quotesOthers`). */
export async function quoteStudents(
  database: Database,
  courseId: string,
  passages: readonly { readonly sourceId: string }[],
): Promise<boolean> {
  const written = await writtenByStaff(database, courseId);
  return passages.some(({ sourceId }) => !written.has(sourceId));
}
