/** Everything that belongs to the assistants slice. */
import type { Slice } from "#kernel/declare/slice.ts";
import { draftPage } from "./draft-page.ts";
import { listTaughtCourses } from "./list-taught-courses.ts";
import { listMaterials, readMaterial } from "./read-material.ts";

export const assistantsSlice = {
  name: "assistants",
  grpcService: "AssistantsService",
  uses: ["courses", "materials", "search"],
  summary: "What an instructor's AI assistant can read, and its drafts of pages.",
  operations: [listTaughtCourses, listMaterials, readMaterial, draftPage],
  migrations: [],
  withinSections: [
    { reason: "Course content.", only: [listTaughtCourses, listMaterials, readMaterial, draftPage] },
  ],
  tables: {},
} as const satisfies Slice;
