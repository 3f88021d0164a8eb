/** Deletes what someone has read with their account. The materials they created belong to the course and stay. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { MaterialsTables } from "../tables.ts";
import { mergeInMaterials } from "./merge-person.ts";

export const materialsPerson = personLifeFor<MaterialsTables>()({
  merge: mergeInMaterials,
});
