/** Where materials are shown, and who sees them. */
import type { Subject } from "#contributions/subject.ts";
import { openMaterials } from "./contents/open-materials.ts";

export const materialSubject: Subject = {
  kind: "material",
  keepsTitle: true,
  path: ({ courseId, id }) => `/courses/${courseId}/materials/${id}`,
  seenBy: ({ database, actor, now, slices }, ids) =>
    openMaterials(database, actor, { materialIds: ids, now, slices }),
};
