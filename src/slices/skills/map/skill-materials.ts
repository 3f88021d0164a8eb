/** Links to where skills are taught. */
import type { z } from "zod";
import { placeAddress } from "#shared/place-address.ts";
import { materialSubject, type OutlinedMaterial } from "#slices/materials/api.ts";
import type { SkillMaterial } from "../schema.ts";
import type { SkillSource } from "../stored-values.ts";

/** One for each material. Sources whose material has been removed are left out. */
export function skillMaterials(
  courseId: string,
  sources: readonly SkillSource[],
  outline: readonly OutlinedMaterial[],
): z.output<typeof SkillMaterial>[] {
  return sources.flatMap(({ materialId, place }, at) => {
    if (sources.findIndex((source) => source.materialId === materialId) < at) return [];
    const title = outline.find((material) => material.materialId === materialId)?.title;
    const path = placeAddress(materialSubject.path({ courseId, id: materialId }), place);
    return title === undefined ? [] : { materialId, title, path };
  });
}
