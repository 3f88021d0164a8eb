/** Where activities are among the materials. The materials slice puts both in order. */

import type { ContentsPosition } from "#contributions/contents.ts";
import type { Database } from "#engines/store/port.ts";
import type { ActivityRow } from "../tables.ts";
import { activitiesIn } from "./rows.ts";

/** Null if it isn't in the course's contents. */
export function positionOf({ module_id, place }: ActivityRow): ContentsPosition | null {
  return module_id === null ? null : { moduleId: module_id, order: place };
}

/** The positions of a course's activities that have one, by id. */
export async function activityPositions(
  database: Database,
  courseId: string,
): Promise<ReadonlyMap<string, ContentsPosition>> {
  const rows = await activitiesIn(database, [courseId]);
  return new Map(
    rows.flatMap((row) => {
      const position = positionOf(row);
      return position === null ? [] : [[row.id, position]];
    }),
  );
}
