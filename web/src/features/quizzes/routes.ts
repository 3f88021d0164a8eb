/** The addresses of the pages in this folder. */
import { attemptRoutes } from "./attempts/routes.ts";
import { quizRoutes } from "./quiz/routes.ts";

export const quizzesRoutes = [...quizRoutes, ...attemptRoutes] as const;
