/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column, desk } from "../../app/frame/layouts.tsx";

export const proposalsRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/proposals/$taskId",
    component: lazyRouteComponent(() => import("./task/get-task.tsx"), "TaskPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/proposals/$taskId/mistakes",
    component: lazyRouteComponent(() => import("./findings/get-mistakes.tsx"), "MistakesPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/proposals/$taskId/similarity",
    component: lazyRouteComponent(() => import("./findings/get-similarity.tsx"), "SimilarityPage"),
  }),
  createRoute({
    getParentRoute: () => desk,
    path: "courses/$courseId/proposals/$taskId/grade/$answerId",
    component: lazyRouteComponent(() => import("./decisions/get-answer.tsx"), "AnswerPage"),
  }),
] as const;
