/** The course's own problems: sheets, working on them, and the coach. */

import type { Slice } from "#kernel/declare/slice.ts";
import { askCoach, getCoach, noteCoaching } from "./coach/ask-coach.ts";
import { coachingForTutor } from "./coach/coached-parts.ts";
import { coachTrial } from "./coach/trial.ts";
import { lastSolved, problemEvidence, problemsForTutor, problemsLife } from "./contributions.ts";
import { migrations } from "./migrations.ts";
import { getSheetModel, startSheetModel, stopSheetModel } from "./model/ask-model.ts";
import { readWithModel } from "./model/model-job.ts";
import { addSheetFromMaterial, uploadSheet } from "./sheets/add-sheet.ts";
import { getSheet, getSheetStrips, listSheets } from "./sheets/get-sheet.ts";
import { problemKeysToReview } from "./sheets/keys-to-review.ts";
import { sheetsOfWork } from "./sheets/portable-sheets.ts";
import { proposeMarks } from "./sheets/propose-marks.ts";
import { saveSheet, setSheetRemoved } from "./sheets/save-sheet.ts";
import { cutSheet, readSheet } from "./sheets/sheet-jobs.ts";
import { problemsTables } from "./tables.ts";
import { findSlide } from "./work/find-slide.ts";
import { getProblem } from "./work/get-problem.ts";
import { listStuckParts } from "./work/list-stuck-parts.ts";
import { workAwaitedBySheets } from "./work/open-problems.ts";
import { answerPart, ratePart, restartProblem, revealSteps, takeHint } from "./work/work-on-part.ts";

export const problemsSlice = {
  name: "problems",
  grpcService: "ProblemsService",
  uses: [
    "courses",
    "activities",
    "materials",
    "search",
    "question-bank",
    "skills",
    "language-models",
    "consent",
    "tutor",
  ],
  audience: "none",
  summary: "Problems from exercise sheets and past exams, students' work on them, and the coach.",
  operations: [
    uploadSheet,
    addSheetFromMaterial,
    listSheets,
    getSheet,
    getSheetStrips,
    proposeMarks,
    getSheetModel,
    startSheetModel,
    stopSheetModel,
    saveSheet,
    setSheetRemoved,
    listStuckParts,
    getProblem,
    answerPart,
    takeHint,
    revealSteps,
    ratePart,
    restartProblem,
    findSlide,
    getCoach,
    askCoach,
    noteCoaching,
  ],
  migrations,
  withinSections: [
    {
      reason: "Their own work on problems.",
      only: [
        getProblem,
        answerPart,
        takeHint,
        revealSteps,
        ratePart,
        restartProblem,
        findSlide,
        getCoach,
        askCoach,
      ],
    },
  ],
  tables: problemsTables,
  course: problemsLife,
  jobs: [readSheet, readWithModel, cutSheet],
  contributes: [
    problemEvidence,
    problemsForTutor,
    lastSolved,
    workAwaitedBySheets,
    coachTrial,
    coachingForTutor,
    sheetsOfWork,
    problemKeysToReview,
  ],
} as const satisfies Slice;
