/** Events about live classes. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

type ClassFacts = { classId: string; courseId: string };
export const classCreated = eventType<ClassFacts>("class.created");
export const classUpdated = eventType<ClassFacts>("class.updated");
export const classDeleted = eventType<ClassFacts>("class.deleted");
/** Also when a class that has ended is started again. */
export const classStarted = eventType<ClassFacts>("class.started");
export const classEnded = eventType<ClassFacts>("class.ended");
export const questionAsked = eventType<ClassFacts & { questionId: string }>("class.question_asked");
