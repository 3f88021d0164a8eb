/** Everything that belongs to the question-bank slice. */

import { copyChoice } from "#contributions/course-setup.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { addItemImage } from "./bank/add-item-image.ts";
import { askedVersions } from "./bank/asked-versions.ts";
import { copyItems } from "./bank/copy-items.ts";
import { createItem } from "./bank/create-item.ts";
import { getBank } from "./bank/get-bank.ts";
import { getItem } from "./bank/get-item.ts";
import { getItemImages } from "./bank/get-item-images.ts";
import { dropUnusedImages } from "./bank/images.ts";
import { questionsOfWork } from "./bank/keys.ts";
import { confirmKeys, listKeysToReview } from "./bank/keys-to-review.ts";
import { listItemVersions } from "./bank/list-item-versions.ts";
import { listItems } from "./bank/list-items.ts";
import { organizeItems } from "./bank/organize-items.ts";
import { portableQuestions } from "./bank/portable.ts";
import { readQuestions } from "./bank/read-questions.ts";
import { restoreItemVersion } from "./bank/restore-item-version.ts";
import { tryItem } from "./bank/try-item.ts";
import { updateItem } from "./bank/update-item.ts";
import { questionBankLife } from "./course-life.ts";
import { checkItemExport } from "./exports/check-item-export.ts";
import { exportItemPackage } from "./exports/export-item-package.ts";
import { exportItems } from "./exports/export-items.ts";
import { deleteGeneration } from "./generation/delete-generation.ts";
import { draftQuestions } from "./generation/draft-questions.ts";
import { generateItems } from "./generation/generate-items.ts";
import { dropOldDrafts } from "./generation/generations.ts";
import { getGeneration } from "./generation/get-generation.ts";
import { listGenerations } from "./generation/list-generations.ts";
import { draftsReady } from "./generation/notifications.ts";
import { reviewDraft } from "./generation/review-draft.ts";
import { stopGeneration } from "./generation/stop-generation.ts";
import { questionsTrial } from "./generation/trial.ts";
import { writeDrafts } from "./generation/write-drafts.ts";
import { applyItemImport } from "./imports/apply-item-import.ts";
import { cancelItemImport } from "./imports/cancel-item-import.ts";
import { getItemImport } from "./imports/get-item-import.ts";
import { getItemImportReport } from "./imports/get-item-import-report.ts";
import { getItemImportTemplate } from "./imports/get-item-import-template.ts";
import { itemImporter } from "./imports/importer.ts";
import { listItemImportLines } from "./imports/list-item-import-lines.ts";
import { listItemImports } from "./imports/list-item-imports.ts";
import { importsIntoPools } from "./imports/pending-questions.ts";
import { uploadItemImport } from "./imports/upload-item-import.ts";
import { migrations } from "./migrations.ts";
import { questionBankTables } from "./tables.ts";

export const questionBankSlice = {
  name: "question-bank",
  grpcService: "QuestionBankService",
  uses: [
    "assistants",
    "identity",
    "courses",
    "activities",
    "materials",
    "grading",
    "search",
    "language-models",
  ],
  summary: "The question bank of a course.",
  operations: [
    createItem,
    updateItem,
    getItem,
    listItems,
    getBank,
    organizeItems,
    copyItems,
    listItemVersions,
    restoreItemVersion,
    addItemImage,
    getItemImages,
    tryItem,
    listKeysToReview,
    confirmKeys,
    readQuestions,
    draftQuestions,
    generateItems,
    getGeneration,
    listGenerations,
    reviewDraft,
    stopGeneration,
    deleteGeneration,
    uploadItemImport,
    getItemImport,
    listItemImports,
    listItemImportLines,
    getItemImportReport,
    applyItemImport,
    cancelItemImport,
    getItemImportTemplate,
    checkItemExport,
    exportItems,
    exportItemPackage,
  ],
  migrations,
  withinSections: [
    {
      reason:
        "Questions, without answers from students. An import ends in a job, which could add to other sections' pools.",
      only: [
        createItem,
        listItems,
        getBank,
        organizeItems,
        addItemImage,
        getItemImages,
        tryItem,
        readQuestions,
        draftQuestions,
        generateItems,
        listGenerations,
        checkItemExport,
        exportItems,
        exportItemPackage,
        updateItem,
        getItem,
        listItemVersions,
        restoreItemVersion,
        copyItems,
        getGeneration,
        stopGeneration,
        deleteGeneration,
        reviewDraft,
        listItemImports,
        getItemImport,
      ],
    },
  ],
  tables: questionBankTables,
  jobs: [...itemImporter.jobs, writeDrafts],
  schedules: [itemImporter.forget, dropUnusedImages, dropOldDrafts],
  course: questionBankLife,
  contributes: [
    askedVersions,
    importsIntoPools("item_imports"),
    questionsOfWork,
    copyChoice({ name: "question_bank", isDefault: true }),
    draftsReady,
    questionsTrial,
    portableQuestions,
  ],
} as const satisfies Slice;
