/** What materials are called, and what can be done with them. */
import { tablesOf } from "#engines/store/port.ts";
import { actsOn, type ThingKind } from "#kernel/declare/things.ts";
import { getCourseContents } from "./contents/get-course-contents.ts";
import { getCourseMaterial } from "./material/get-course-material.ts";
import { getMaterial } from "./material/get-material.ts";
import { updateMaterial } from "./material/update-material.ts";
import type { MaterialsTables } from "./tables.ts";

const ofMaterial = ({ id }: { readonly id: string }) => ({ materialId: id });

export const materialsThings: readonly ThingKind[] = [
  {
    kind: "material",
    async named(database, ids) {
      const rows = await tablesOf<MaterialsTables>(database)
        .selectFrom("materials")
        .select(["id", "title", "course_id"])
        .where("id", "in", ids)
        .execute();
      return new Map(rows.map(({ id, title, course_id }) => [id, { title, courseId: course_id }]));
    },
  },
];

export const materialsActs = [
  actsOn({
    kind: "course",
    acts: [{ act: "contents", operation: getCourseContents, input: ({ id }) => ({ courseId: id }) }],
  }),
  actsOn({
    kind: "material",
    acts: [
      { act: "see", operation: getMaterial, input: ofMaterial },
      { act: "open", operation: getCourseMaterial, input: ofMaterial },
      {
        act: "change",
        operation: updateMaterial,
        input: ({ id }) => ({ materialId: id, version: 1 }),
      },
    ],
  }),
];
