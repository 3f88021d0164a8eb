/** Everything that belongs to the grades slice. */

import type { Slice } from "#kernel/declare/slice.ts";
import { actsOn } from "#kernel/declare/things.ts";
import { activityThing } from "#slices/activities/api.ts";
import { addGradeColumn } from "./add-grade-column.ts";
import { onNewMaximum } from "./changes/new-maximum.ts";
import { gradeWatcher } from "./changes/watch-grades.ts";
import { gradesLife } from "./course-life.ts";
import { exportGradebook } from "./export-gradebook.ts";
import { checkFinalGrades } from "./final/check-final-grades.ts";
import { curveGradeColumn } from "./final/curve-grade-column.ts";
import { exportFinalGrades } from "./final/export-final-grades.ts";
import { finalizeGrades, recordFinalGrades } from "./final/finalize-grades.ts";
import { getFinalCalculation } from "./final/get-final-calculation.ts";
import { getFinalGrades } from "./final/get-final-grades.ts";
import { overrideTotal } from "./final/override-total.ts";
import { getGradebook } from "./get-gradebook.ts";
import { getStudentGrades } from "./get-student-grades.ts";
import { factsOfGradebook } from "./gradebook-facts.ts";
import { applyGradeImport } from "./imports/apply-grade-import.ts";
import { cancelGradeImport } from "./imports/cancel-grade-import.ts";
import { getGradeImport } from "./imports/get-grade-import.ts";
import { getGradeImportReport } from "./imports/get-grade-import-report.ts";
import { gradeImporter } from "./imports/importer.ts";
import { listGradeImportCells } from "./imports/list-grade-import-cells.ts";
import { listGradeImports } from "./imports/list-grade-imports.ts";
import { resolveGradeConflicts } from "./imports/resolve-grade-conflicts.ts";
import { uploadGradeImport } from "./imports/upload-grade-import.ts";
import { listGradeChanges } from "./list-grade-changes.ts";
import { listGradebookRows } from "./list-gradebook-rows.ts";
import { migrations } from "./migrations.ts";
import { columnSubject, ownColumns } from "./own-columns.ts";
import { gradesPerson } from "./personal-data/person-life.ts";
import { portableCategories } from "./portable.ts";
import { removeGradeColumn } from "./remove-grade-column.ts";
import { setGradeCells } from "./set-grade-cells.ts";
import { gradesTables } from "./tables.ts";
import { unlockGrades } from "./unlock-grades.ts";
import { updateGradeColumn } from "./update-grade-column.ts";
import { updateGradingScheme } from "./update-grading-scheme.ts";
import { gradesWebhooks } from "./webhooks.ts";
import { gradebookWeights } from "./work-weights.ts";

export const gradesSlice = {
  name: "grades",
  grpcService: "GradesService",
  uses: ["identity", "courses", "activities", "grading", "observers"],
  summary: "The gradebook of a course: grades, categories, weights and totals.",
  operations: [
    getGradebook,
    listGradebookRows,
    getStudentGrades,
    updateGradingScheme,
    addGradeColumn,
    updateGradeColumn,
    removeGradeColumn,
    setGradeCells,
    listGradeChanges,
    exportGradebook,
    curveGradeColumn,
    overrideTotal,
    checkFinalGrades,
    finalizeGrades,
    getFinalGrades,
    getFinalCalculation,
    exportFinalGrades,
    unlockGrades,
    uploadGradeImport,
    getGradeImport,
    listGradeImports,
    listGradeImportCells,
    resolveGradeConflicts,
    applyGradeImport,
    cancelGradeImport,
    getGradeImportReport,
  ],
  staysOpen: [{ reason: "Their own grades, which are only points.", only: [getStudentGrades] }],
  migrations,
  jobs: [...gradeImporter.jobs, recordFinalGrades],
  subscribers: [onNewMaximum],
  schedules: [gradeImporter.forget],
  withinSections: [
    { reason: "Columns, without grades.", only: [getGradebook] },
    { reason: "Filtered by `visibleStudents`.", only: [listGradebookRows, exportGradebook] },
    { reason: "The input names the student.", only: [getStudentGrades, setGradeCells, listGradeChanges] },
  ],
  tables: gradesTables,
  things: [activityThing(columnSubject)],
  course: gradesLife,
  person: gradesPerson,
  contributes: [
    gradebookWeights,
    ...gradesWebhooks,
    gradeWatcher,
    ownColumns,
    portableCategories,
    factsOfGradebook,
    actsOn({
      kind: "course",
      acts: [
        {
          act: "own_grades",
          operation: getStudentGrades,
          input: ({ id, personId }) => ({ courseId: id, studentId: personId }),
        },
        { act: "gradebook", operation: getGradebook, input: ({ id }) => ({ courseId: id }) },
      ],
    }),
  ],
} as const satisfies Slice;
