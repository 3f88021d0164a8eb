/** Everything that belongs to the course-import slice. */

import { courseLifeFor } from "#kernel/declare/course-life.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { importsIntoPools } from "#slices/question-bank/api.ts";
import { exportCourse } from "./exports/export-course.ts";
import { applyCourseImport } from "./imports/apply-course-import.ts";
import { cancelCourseImport } from "./imports/cancel-course-import.ts";
import { getCourseImport } from "./imports/get-course-import.ts";
import { courseImporter } from "./imports/importer.ts";
import { listCourseImportLines } from "./imports/list-course-import-lines.ts";
import { listCourseImports } from "./imports/list-course-imports.ts";
import { undoCourseImport } from "./imports/undo-course-import.ts";
import { undoJob } from "./imports/undo-job.ts";
import { uploadCourseImport } from "./imports/upload-course-import.ts";
import { migrations } from "./migrations.ts";
import { type CourseImportTables, courseImportTables } from "./tables.ts";

export const courseImportSlice = {
  name: "course-import",
  grpcService: "CourseImportService",
  uses: ["identity", "courses", "activities", "materials", "grades", "question-bank"],
  summary: "Imports courses from Canvas, Moodle and Common Cartridge, and exports them.",
  operations: [
    uploadCourseImport,
    getCourseImport,
    listCourseImports,
    listCourseImportLines,
    applyCourseImport,
    cancelCourseImport,
    undoCourseImport,
    exportCourse,
  ],
  contributes: [importsIntoPools("course_imports", { except: "scorm" })],
  migrations,
  withinSections: [
    {
      reason: "Content, without work from students. An import would add work for everyone.",
      only: [listCourseImports, getCourseImport, listCourseImportLines, exportCourse],
    },
  ],
  tables: courseImportTables,
  jobs: [...courseImporter.jobs, undoJob],
  schedules: [courseImporter.forget],
  course: courseLifeFor<CourseImportTables>()({
    purge: courseImporter.purge,
  }),
} as const satisfies Slice;
