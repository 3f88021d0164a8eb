/** Exams on paper and handwritten homework: printing, scanning, and grading one question at a time. */

import { tablesOf } from "#engines/store/port.ts";
import type { Question } from "#kernel/declare/policy.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { activityThing } from "#slices/activities/api.ts";
import type { FoundRow } from "#slices/courses/api.ts";
import type { RegradeRequestRow } from "#slices/grading/api.ts";
import { paperExamsContributions } from "./contributions.ts";
import { paperExamsLife } from "./course-life.ts";
import { createExam } from "./exam/create-exam.ts";
import { downloadExamFile, getExam } from "./exam/get-exam.ts";
import { getLayout } from "./exam/get-layout.ts";
import { makeCopies, printJob } from "./exam/print-copies.ts";
import { saveQuestions, updatePapers } from "./exam/save-questions.ts";
import { readBlank, uploadBlank } from "./exam/upload-blank.ts";
import { claimAnswers, getAnswer, listAnswers } from "./grading/get-answer.ts";
import { gradeAnswer } from "./grading/grade-answer.ts";
import { declineRegrade, reopenRegrade, requestRegrade } from "./grading/regrade-requests.ts";
import { removeHomeworkPage, submitHomework, uploadHomework } from "./homework.ts";
import { migrations } from "./migrations.ts";
import { findPractice } from "./papers/find-practice.ts";
import { getMyPaper, getPaper, listPapers } from "./papers/get-paper.ts";
import { paperThings, showPaperNames } from "./papers/hidden-names.ts";
import { listToMatch, matchPapers, unmatchPaper } from "./papers/match-papers.ts";
import { downloadPdfs, makePdfs, pdfJob } from "./papers/paper-pdfs.ts";
import { paperById } from "./papers/papers.ts";
import { getStatistics, returnPapers } from "./papers/return-papers.ts";
import { paperFeedback } from "./papers/tutor-feedback.ts";
import { paperExamsPerson } from "./person-life.ts";
import { examSubject, homeworkSubject } from "./policy.ts";
import { cutPagesJob } from "./scans/cut-pages.ts";
import { listScans } from "./scans/list-scans.ts";
import { acceptGaps, discardPages, placeScans } from "./scans/place-pages.ts";
import { readStackJob, sortStackJob } from "./scans/read-stack.ts";
import { uploadScans } from "./scans/upload-scans.ts";
import type { PaperExamsTables, PaperRow } from "./tables.ts";
import { paperExamsTables } from "./tables.ts";

async function studentOf({ database }: Question<unknown>, paperId: string): Promise<string[]> {
  const paper = await paperById(tablesOf<PaperExamsTables>(database), paperId);
  return paper?.student_id == null ? [] : [paper.student_id];
}

export const paperExamsSlice = {
  name: "paper-exams",
  grpcService: "PaperExamsService",
  uses: ["identity", "courses", "activities", "grading", "assignments", "problems"],
  audience: "none",
  summary: "Exams on paper and handwritten homework: printing, scanning, and grading one question at a time.",
  operations: [
    createExam,
    getExam,
    uploadBlank,
    getLayout,
    saveQuestions,
    makeCopies,
    downloadExamFile,
    uploadScans,
    listScans,
    placeScans,
    discardPages,
    acceptGaps,
    listToMatch,
    matchPapers,
    unmatchPaper,
    claimAnswers,
    listAnswers,
    getAnswer,
    gradeAnswer,
    listPapers,
    getPaper,
    returnPapers,
    showPaperNames,
    getStatistics,
    makePdfs,
    downloadPdfs,
    getMyPaper,
    findPractice,
    requestRegrade,
    declineRegrade,
    reopenRegrade,
    uploadHomework,
    removeHomeworkPage,
    submitHomework,
  ],
  withinSections: [
    { reason: "The exam itself.", only: [getLayout] },
    {
      reason: "Filtered by `visibleStudents` or `visibleInWork`.",
      only: [getExam, downloadExamFile, listPapers, listAnswers, claimAnswers],
    },
    {
      reason: "One student's paper.",
      isAboutWork: true,
      only: [getPaper],
      students: ({ row }: FoundRow<PaperRow>) => (row.student_id === null ? [] : [row.student_id]),
    },
    {
      reason: "One student's answer.",
      isAboutWork: true,
      only: [getAnswer, gradeAnswer],
      students: ({ row }: FoundRow<{ paper_id: string }>, question) => studentOf(question, row.paper_id),
    },
    {
      reason: "One student's regrade request.",
      isAboutWork: true,
      only: [declineRegrade, reopenRegrade],
      students: ({ row }: FoundRow<RegradeRequestRow>) => [row.student_id],
    },
  ],
  migrations,
  tables: paperExamsTables,
  course: paperExamsLife,
  person: paperExamsPerson,
  things: [activityThing(examSubject), activityThing(homeworkSubject), paperThings],
  jobs: [readBlank, printJob, readStackJob, sortStackJob, cutPagesJob, updatePapers, pdfJob],
  contributes: [...paperExamsContributions, paperFeedback],
} as const satisfies Slice;
