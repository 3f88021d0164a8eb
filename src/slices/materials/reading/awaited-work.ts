/** Tells staff which work keeps a solution locked, and until when. */

import { hasCome } from "#base/time.ts";
import type { Looking } from "#contributions/subject.ts";
import { gather } from "#kernel/contributions/point.ts";
import { loadOver } from "#slices/activities/api.ts";
import type { Material } from "../schema.ts";

const awaitedBy = ({ release }: Material) => release?.after.filter(({ kind }) => kind === "work_over") ?? [];

/** Adds `waitsFor`. Only staff see a material's rules, so others get nothing. Deleted work has no end, and is left out. */
export async function withAwaitedWork(looking: Looking, materials: Material[]): Promise<Material[]> {
  const waiting = materials.filter((material) => awaitedBy(material).length > 0);
  if (waiting.length === 0) return materials;
  const overOf = await loadOver(looking, [...new Set(waiting.map(({ courseId }) => courseId))]);
  return gather(materials, async (material) => {
    const waitsFor = await gather(awaitedBy(material), async ({ id }) => {
      const { at, last } = await overOf(id);
      if (last === undefined || (last.id === id && last.deleted_at !== null) || hasCome(at, looking.now))
        return [];
      return [{ title: last.title, until: at === Infinity ? null : at }];
    });
    return [waitsFor.length === 0 ? material : { ...material, waitsFor }];
  });
}
