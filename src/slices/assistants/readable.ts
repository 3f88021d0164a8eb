/** Decides which materials an AI assistant reads. */
import type { Time } from "#base/time.ts";
import type { Database } from "#engines/store/port.ts";
import { type Actor, assistantOf } from "#kernel/declare/actor.ts";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import {
  listMaterialOutline,
  type OutlinedMaterial,
  openToAllStudents,
  writtenByStaff,
} from "#slices/materials/api.ts";

interface Reader {
  /** Someone who teaches the course, or their assistant. */
  readonly actor: Actor;
  readonly now: Time;
  readonly input: { readonly courseId: string };
}

/**
 * An AI assistant only reads what staff wrote. Materials that some students can't open yet may be an exam or its solution, so it
 * only reads those if the person has allowed that.
 */
export async function readableMaterials(
  database: Database,
  { actor, now, input: { courseId } }: Reader,
): Promise<OutlinedMaterial[]> {
  const written = await writtenByStaff(database, courseId);
  const ids =
    assistantOf(actor)?.readsUnpublished === false
      ? await openToAllStudents(database, courseId, { materialIds: [...written], now })
      : written;
  return (await listMaterialOutline(database, courseId)).filter(({ materialId }) => ids.has(materialId));
}

/** Refuses any other material as if it didn't exist. */
export async function requireReadable(
  database: Database,
  reader: Reader,
  materialIds: readonly string[],
): Promise<void> {
  const readable = new Set((await readableMaterials(database, reader)).map(({ materialId }) => materialId));
  if (!materialIds.every((id) => readable.has(id))) throw refusalOfDecision(denyNotFound("material"));
}
