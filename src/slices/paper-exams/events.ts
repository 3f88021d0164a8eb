/** Events about paper exams and handwritten homework. */
import { eventType } from "#kernel/declare/event.ts";

type OfExam = { courseId: string; examId: string };

export const examQuestionsChanged = eventType<OfExam>("paper_exam.questions-changed");
export const papersReturned = eventType<OfExam & { returnedAt: number }>("paper_exam.returned");
export const paperNamesShown = eventType<OfExam>("paper_exam.names-shown");
/** A returned paper has other points, or is hidden again. */
export const paperChanged = eventType<OfExam & { studentId: string }>("paper.changed");
export const paperRegradeAnswered = eventType<OfExam & { studentId: string }>("paper.regrade-answered");
/** A file that was submitted without waiting couldn't be read. */
export const homeworkUnreadable = eventType<OfExam & { studentId: string }>("paper.unreadable");
