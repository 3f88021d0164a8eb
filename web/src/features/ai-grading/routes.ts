/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column, desk } from "../../app/frame/layouts.tsx";

export const aiGradingRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/ai-grading/$taskId",
    component: lazyRouteComponent(() => import("./task/get-task.tsx"), "TaskPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/ai-grading/$taskId/mistakes",
    component: lazyRouteComponent(() => import("./findings/get-mistakes.tsx"), "MistakesPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/ai-grading/$taskId/similarity",
    component: lazyRouteComponent(() => import("./findings/get-similarity.tsx"), "SimilarityPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/ai-grading/$taskId/groups",
    component: lazyRouteComponent(() => import("./task/groups.tsx"), "GroupsPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/assignments/$assignmentId/similarity",
    component: lazyRouteComponent(() => import("./code/get-code-similarity.tsx"), "CodeSimilarityPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/assignments/$assignmentId/similarity/$submissionId/$otherId",
    component: lazyRouteComponent(() => import("./code/get-code-pair.tsx"), "CodePairPage"),
  }),
  createRoute({
    getParentRoute: () => desk,
    path: "courses/$courseId/ai-grading/$taskId/grade/$answerId",
    validateSearch: (search: Readonly<Record<string, unknown>>): { groups?: true } =>
      String(search.groups) === "true" ? { groups: true } : {},
    component: lazyRouteComponent(() => import("./decisions/get-answer.tsx"), "AnswerPage"),
  }),
] as const;
