/** The addresses of the pages in this folder. */
import { quizRoutes } from "./quiz/routes.ts";

export const quizzesRoutes = [...quizRoutes] as const;
