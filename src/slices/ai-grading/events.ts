/** Events of grading with AI. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

type StepFacts = { taskId: string; courseId: string; personId: string };
/** A step has finished after so long that the person may have left the page. */
export const longStepFinished = eventType<StepFacts>("grading_step.finished");
export const stepStopped = eventType<StepFacts>("grading_step.stopped");
