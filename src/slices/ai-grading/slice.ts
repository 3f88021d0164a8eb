/** Everything that belongs to the ai-grading slice. */
import type { Slice } from "#kernel/declare/slice.ts";
import { compareCode, compareJob, forgetComparisons } from "./code/compare-code.ts";
import { getCodePair } from "./code/get-code-pair.ts";
import { getCodeSimilarity } from "./code/get-code-similarity.ts";
import { aiGradingLife } from "./course-life.ts";
import { acceptProposals } from "./decisions/accept-proposals.ts";
import { addFeedback } from "./decisions/add-feedback.ts";
import { decideGrade } from "./decisions/decide-grade.ts";
import { getGradeOrigin } from "./decisions/get-grade-origin.ts";
import { gradeGroup } from "./decisions/grade-group.ts";
import { getMistakes } from "./findings/get-mistakes.ts";
import { getSimilarity } from "./findings/get-similarity.ts";
import { gradingTrial } from "./grader/model-trial.ts";
import { handwritingTrial } from "./handwriting/trial.ts";
import { migrations } from "./migrations.ts";
import { aiGradingNotifications } from "./notifications.ts";
import { aiGradingPerson } from "./person-life.ts";
import { cancelStep } from "./steps/cancel-step.ts";
import { startStep } from "./steps/start-step.ts";
import { stepJob } from "./steps/step-job.ts";
import { aiGradingTables } from "./tables.ts";
import { forgetIdleTasks, forgetRearranged } from "./task/forget.ts";
import { getAnswer } from "./task/get-answer.ts";
import { getTask } from "./task/get-task.ts";
import { openTask } from "./task/open-task.ts";
import { updateNotes } from "./task/update-notes.ts";

export const aiGradingSlice = {
  name: "ai-grading",
  grpcService: "AiGradingService",
  uses: [
    "identity",
    "courses",
    "activities",
    "materials",
    "grading",
    "assignments",
    "search",
    "language-models",
  ],
  summary:
    "Grading with AI: proposed grades that people decide on, recurring mistakes, and similar answers and programs.",
  operations: [
    openTask,
    getTask,
    updateNotes,
    startStep,
    cancelStep,
    getAnswer,
    decideGrade,
    gradeGroup,
    acceptProposals,
    getMistakes,
    addFeedback,
    getSimilarity,
    getGradeOrigin,
    compareCode,
    getCodeSimilarity,
    getCodePair,
  ],
  migrations,
  tables: aiGradingTables,
  jobs: [stepJob, compareJob],
  subscribers: [forgetComparisons, forgetRearranged],
  schedules: [forgetIdleTasks],
  course: aiGradingLife,
  person: aiGradingPerson,
  contributes: [...aiGradingNotifications, gradingTrial, handwritingTrial],
} as const satisfies Slice;
