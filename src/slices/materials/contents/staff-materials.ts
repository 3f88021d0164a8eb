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
