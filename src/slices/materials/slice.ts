/** Everything that belongs to the materials slice. */

import { calendarDates } from "#contributions/calendar.ts";
import { copyChoice } from "#contributions/course-setup.ts";
import { news } from "#contributions/news.ts";
import { courseReading } from "#contributions/reading.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import type { ActivityRow } from "#slices/activities/api.ts";
import type { FoundRow } from "#slices/courses/api.ts";
import { addCaptions, getCaptions, removeCaptions } from "./captions/material-captions.ts";
import { materialParts } from "./contents/course-parts.ts";
import {
  areOpenDuring,
  getOpenMaterials,
  materialsOfWork,
  setOpenMaterials,
} from "./contents/exam-materials.ts";
import { getCourseContents } from "./contents/get-course-contents.ts";
import { listActivities } from "./contents/list-activities.ts";
import { listPlacedAssignments } from "./contents/list-placed-assignments.ts";
import { moveMaterial } from "./contents/move-material.ts";
import { onActivities } from "./contents/on-activities.ts";
import { onModulesShown } from "./contents/on-modules-shown.ts";
import { placeAssignment } from "./contents/place-assignment.ts";
import { portableMaterials } from "./contents/portable.ts";
import { materialsThatWait } from "./contents/portable-release.ts";
import { publishMaterials } from "./contents/publish-materials.ts";
import { releaseDue } from "./contents/release-due.ts";
import { removeMaterial } from "./contents/remove-material.ts";
import { setMaterialRelease, workAwaitedByMaterials } from "./contents/set-material-release.ts";
import { materialsLife, materialsOfGroupSet } from "./course-life.ts";
import { datedMaterials } from "./dated.ts";
import { convertSlides, keepSlides } from "./documents/convert-slides.ts";
import { getMaterialDocument } from "./documents/get-material-document.ts";
import { keepDocuments } from "./documents/keep-documents.ts";
import { readDocument } from "./documents/read-document.ts";
import { indexedMaterials } from "./indexed.ts";
import { addLink } from "./material/add-link.ts";
import { changeLink } from "./material/change-link.ts";
import { downloadMaterials } from "./material/download-materials.ts";
import { getCourseMaterial } from "./material/get-course-material.ts";
import { getMaterial } from "./material/get-material.ts";
import { restoreMaterial } from "./material/restore-material.ts";
import { updateMaterial } from "./material/update-material.ts";
import { migrations } from "./migrations.ts";
import { materialsNotifications } from "./notifications.ts";
import { getPdfText, savePdfText } from "./page-texts/page-text.ts";
import { getPdfModel, startPdfModel, stopPdfModel } from "./page-texts/pdf-model.ts";
import { readPdfWithModel } from "./page-texts/read-pdf-job.ts";
import { pageTrial } from "./page-texts/trial.ts";
import { addPageImage } from "./pages/add-page-image.ts";
import { createPage } from "./pages/create-page.ts";
import { getPage } from "./pages/get-page.ts";
import { discardPageDraft, getPageDraft, savePageDraft } from "./pages/page-drafts.ts";
import { savePage } from "./pages/save-page.ts";
import { materialsPerson } from "./personal-data/person-life.ts";
import { readingEvidence } from "./reading/evidence.ts";
import { listMaterialReaders, listReaders, listStudentReading } from "./reading/list-readers.ts";
import { listRecentReading } from "./reading/list-recent-reading.ts";
import {
  materialsReleasedSince,
  readingOfCourse,
  readingOfStudent,
  startedReading,
} from "./reading/reading-of-courses.ts";
import { markMaterialRead, recordReading } from "./reading/readings.ts";
import { materialsToStudy } from "./reading/study-items.ts";
import { listMaterialRevisions } from "./revisions/list-material-revisions.ts";
import { restoreMaterialRevision } from "./revisions/restore-material-revision.ts";
import { withdrawMaterialRevision } from "./revisions/withdraw-material-revision.ts";
import { materialSubject } from "./subjects.ts";
import { materialsTables } from "./tables.ts";
import { materialsActs, materialsThings } from "./things.ts";
import { discardTranscript } from "./transcripts/discard-transcript.ts";
import { getTranscript } from "./transcripts/get-transcript.ts";
import { saveTranscript } from "./transcripts/save-transcript.ts";
import { startTranscript } from "./transcripts/start-transcript.ts";
import { transcribeRecording } from "./transcripts/transcribe-recording.ts";
import { courseMaterialUpload } from "./uploads/course-material-upload.ts";
import { replaceMaterialFile } from "./uploads/replace-material-file.ts";
import { materialsWebhooks } from "./webhooks.ts";

const chosenMaterials = {
  reason: "The materials that you have chosen.",
  only: [
    getMaterial,
    getCourseMaterial,
    getMaterialDocument,
    getPage,
    getCaptions,
    getPdfText,
    downloadMaterials,
    recordReading,
    markMaterialRead,
  ],
  during: areOpenDuring,
};

export const materialsSlice = {
  name: "materials",
  grpcService: "MaterialsService",
  uses: ["identity", "courses", "activities", "language-models"],
  audience: "none",
  summary: "Course materials: files, links and pages, when they open, and who has read them.",
  operations: [
    courseMaterialUpload,
    addLink,
    createPage,
    getCourseContents,
    getMaterial,
    getCourseMaterial,
    updateMaterial,
    removeMaterial,
    restoreMaterial,
    publishMaterials,
    setMaterialRelease,
    moveMaterial,
    placeAssignment,
    listPlacedAssignments,
    listActivities,
    replaceMaterialFile,
    changeLink,
    listMaterialRevisions,
    restoreMaterialRevision,
    withdrawMaterialRevision,
    getMaterialDocument,
    getPage,
    savePage,
    savePageDraft,
    getPageDraft,
    discardPageDraft,
    addPageImage,
    addCaptions,
    removeCaptions,
    getCaptions,
    getPdfText,
    savePdfText,
    getPdfModel,
    startPdfModel,
    stopPdfModel,
    startTranscript,
    getTranscript,
    saveTranscript,
    discardTranscript,
    recordReading,
    markMaterialRead,
    listRecentReading,
    listReaders,
    listStudentReading,
    listMaterialReaders,
    downloadMaterials,
    setOpenMaterials,
    getOpenMaterials,
  ],
  staysOpen: [
    {
      reason: "The titles in the course's contents, which lead to the work.",
      only: [getCourseContents, listPlacedAssignments, listActivities, listRecentReading, getOpenMaterials],
    },
    chosenMaterials,
  ],
  migrations,
  withinSections: [
    {
      reason: "Materials are for the whole course.",
      only: [
        courseMaterialUpload,
        addLink,
        createPage,
        publishMaterials,
        placeAssignment,
        getCourseContents,
        getMaterial,
        getCourseMaterial,
        getMaterialDocument,
        getPage,
        getCaptions,
        recordReading,
        markMaterialRead,
        updateMaterial,
        removeMaterial,
        restoreMaterial,
        setMaterialRelease,
        moveMaterial,
        replaceMaterialFile,
        changeLink,
        listMaterialRevisions,
        restoreMaterialRevision,
        withdrawMaterialRevision,
        savePage,
        savePageDraft,
        getPageDraft,
        discardPageDraft,
        addPageImage,
        addCaptions,
        removeCaptions,
        getPdfText,
        savePdfText,
        getPdfModel,
        startPdfModel,
        stopPdfModel,
        startTranscript,
        getTranscript,
        saveTranscript,
        discardTranscript,
        listPlacedAssignments,
        listActivities,
        downloadMaterials,
        listRecentReading,
        getOpenMaterials,
      ],
    },
    {
      reason: "Filtered by `visibleStudents`.",
      only: [listStudentReading, listMaterialReaders, listReaders],
    },
  ],
  openInExamRoom: [
    { ...chosenMaterials, needsAttempt: true },
    {
      reason: "The list of those materials.",
      only: [getOpenMaterials],
      during: (activityIds, { row }: FoundRow<ActivityRow>) => activityIds.includes(row.id),
    },
  ],
  tables: materialsTables,
  things: materialsThings,
  subscribers: [onActivities, onModulesShown],
  jobs: [readPdfWithModel, readDocument, convertSlides, transcribeRecording],
  schedules: [releaseDue, keepDocuments, keepSlides],
  course: materialsLife,
  person: materialsPerson,
  contributes: [
    materialsOfWork,
    workAwaitedByMaterials,
    materialsWebhooks,
    materialParts,
    ...portableMaterials,
    materialsThatWait,
    ...materialsActs,
    ...materialsNotifications,
    indexedMaterials,
    pageTrial,
    readingEvidence,
    materialsOfGroupSet,
    calendarDates({ about: materialSubject, between: datedMaterials }),
    news({ kind: "material", about: materialSubject, since: materialsReleasedSince }),
    courseReading({
      about: materialSubject,
      ofStudent: readingOfStudent,
      ofClass: readingOfCourse,
      started: startedReading,
    }),
    materialsToStudy,
    copyChoice({
      name: "materials",
      isDefault: true,
      needs: ["groups", "images"],
      notes: ["prerequisite_dropped", "unpublished", "opens_on_date"],
    }),
  ],
} as const satisfies Slice;
