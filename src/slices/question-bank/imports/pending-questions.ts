/** A job adds imported questions, and the guards for teaching assistants only see the command that starts it. */

import { tablesOf } from "#engines/store/port.ts";
import { workContents } from "#slices/activities/api.ts";

type Imports = Record<string, { id: string; course_id: string; applied_by: string | null; format: string }>;

/**
 * Makes the applied imports in this table part of any work that draws from the bank, because their questions may join its pools.
 * Files in the format `except` never have questions.
 */
export const importsIntoPools = (table: string, { except }: { readonly except?: string } = {}) =>
  workContents(async (asking, courseId, workIds) => {
    if (!asking.itemUses.some(({ id, pools }) => workIds.includes(id) && pools.length > 0)) return [];
    const applied = tablesOf<Imports>(asking.database)
      .selectFrom(table)
      .select("id")
      .where("course_id", "=", courseId)
      .where("applied_by", "is not", null)
      .orderBy("id");
    return (except === undefined ? applied : applied.where("format", "!=", except)).execute();
  });
