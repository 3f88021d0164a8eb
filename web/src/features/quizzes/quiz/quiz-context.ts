/** The quiz that a tab belongs to. */
import { createContext, useContext } from "react";
import type { ReadOutput } from "../../../client/contract.ts";

export type Quiz = ReadOutput<"quizzes.getQuiz">;
export type QuizSummary = ReadOutput<"quizzes.listQuizzes">["items"][number];

export const QuizContext = createContext<(Quiz & { readonly mayManage: boolean }) | null>(null);

export function useQuiz() {
  const quiz = useContext(QuizContext);
  if (quiz === null) throw new Error("This page must be inside a quiz.");
  return quiz;
}

/** The name under which unsaved settings are kept. */
export function settingsDraftOf({ quizId }: Pick<Quiz, "quizId">): string {
  return `quiz:${quizId}`;
}

export function isInRoom(settings: Quiz["settings"]): boolean {
  return settings.requiresExamBrowser || settings.requiresSchoolNetwork;
}

export function hasAttempts({ counts }: QuizSummary): boolean {
  return (counts?.attempts ?? 0) > 0;
}
