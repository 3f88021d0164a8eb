/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column } from "../../../app/frame/layouts.tsx";

export const attemptRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/quizzes/$quizId/take/$attemptId",
    component: lazyRouteComponent(() => import("./get-attempt.tsx"), "AttemptPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/quizzes/$quizId/attempts/$attemptId",
    component: lazyRouteComponent(() => import("./review-attempt.tsx"), "ReviewPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/quizzes/$quizId/preview",
    component: lazyRouteComponent(() => import("./preview-quiz.tsx"), "PreviewPage"),
  }),
] as const;
