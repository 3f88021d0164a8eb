/** Students aren't notified of materials in a hidden module, so these are released again when the module is shown. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import type { ClusterSubscriber } from "#kernel/declare/subscriber.ts";
import { modulesShown } from "#slices/courses/api.ts";
import type { MaterialsTables } from "../tables.ts";

const rule = on([modulesShown], (shown) => shown);

export const onModulesShown: ClusterSubscriber = {
  where: "once",
  name: "materials.onModulesShown",
  events: rule.events,
  async take({ database, event, now }) {
    const shown = rule.read(event);
    if (shown === null) return;
    await releaseAgain(database, now)
      .where("course_id", "=", shown.courseId)
      .where("module_id", "in", shown.moduleIds)
      .execute();
  },
};

/** An update that hands released materials back to the schedule `releaseDue`. The caller adds a condition that selects the materials. */
export function releaseAgain(database: Database, now: number) {
  return tablesOf<MaterialsTables>(database)
    .updateTable("materials")
    .set({ released_at: null, release_due_at: now })
    .where("released_at", "is not", null)
    .where("removed_at", "is", null);
}
