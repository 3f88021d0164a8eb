/** Everything that belongs to the proposals slice. */
import type { Slice } from "#kernel/declare/slice.ts";
import { proposalsLife } from "./course-life.ts";
import { acceptProposals } from "./decisions/accept-proposals.ts";
import { addFeedback } from "./decisions/add-feedback.ts";
import { decideGrade } from "./decisions/decide-grade.ts";
import { getGradeOrigin } from "./decisions/get-grade-origin.ts";
import { gradeGroup } from "./decisions/grade-group.ts";
import { getMistakes } from "./findings/get-mistakes.ts";
import { getSimilarity } from "./findings/get-similarity.ts";
import { gradingTrial } from "./grader/model-trial.ts";
import { proposals } from "./migrations/0001-proposals.ts";
import { proposalsNotifications } from "./notifications.ts";
import { proposalsPerson } from "./person-life.ts";
import { cancelStep } from "./steps/cancel-step.ts";
import { startStep } from "./steps/start-step.ts";
import { stepJob } from "./steps/step-job.ts";
import { proposalsTables } from "./tables.ts";
import { forgetIdleTasks } from "./task/forget.ts";
import { getAnswer } from "./task/get-answer.ts";
import { getTask } from "./task/get-task.ts";
import { openTask } from "./task/open-task.ts";
import { updateNotes } from "./task/update-notes.ts";

export const proposalsSlice = {
  name: "proposals",
  grpcService: "ProposalsService",
  summary: "Grading with AI: proposed grades that people decide on, recurring mistakes, and similar answers.",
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
  ],
  migrations: [proposals],
  tables: proposalsTables,
  jobs: [stepJob],
  schedules: [forgetIdleTasks],
  course: proposalsLife,
  person: proposalsPerson,
  contributes: [...proposalsNotifications, gradingTrial],
} as const satisfies Slice;
