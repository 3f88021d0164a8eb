/** The files of a class: its slides, and the picture of its whiteboard. */
import type { Kysely } from "kysely";
import { attachments } from "#kernel/attachments/attachments.ts";
import { type FoundRow, teaches } from "#slices/courses/api.ts";
import type { ClassFileRow, ClassRow, LiveClassesTables } from "../tables.ts";

export const classFiles = attachments<LiveClassesTables, ClassFileRow>({
  table: "live_class_files",
  key: ["class_id", "kind"],
  holder: (row) => `classes:${row.class_id}:${row.kind}`,
});

/** The slides, or null. Hosts can add them early, so students only get them once the class has been started. */
export async function seenSlides(
  db: Kysely<LiveClassesTables>,
  { row, access }: FoundRow<ClassRow>,
): Promise<ClassFileRow | null> {
  if (row.live_since === null && row.ended_at === null && !teaches(access)) return null;
  const [slides] = await classFiles.list(db, { class_id: row.id, kind: "slides" });
  return slides ?? null;
}
