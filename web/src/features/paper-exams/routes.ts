/** The page of an exam leads staff through its steps, and shows students their paper. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column, desk } from "../../app/frame/layouts.tsx";

export const paperExamsRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/papers/$examId",
    component: lazyRouteComponent(() => import("./exam/get-paper-exam.tsx"), "ExamPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/papers/$examId/questions",
    component: lazyRouteComponent(() => import("./exam/save-paper-questions.tsx"), "QuestionsPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/papers/$examId/scans",
    component: lazyRouteComponent(() => import("./scans/list-scans.tsx"), "ScansPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/papers/$examId/names",
    component: lazyRouteComponent(() => import("./papers/match-papers.tsx"), "NamesPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/papers/$examId/results",
    component: lazyRouteComponent(() => import("./papers/list-papers.tsx"), "ResultsPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/papers/$examId/results/$paperId",
    component: lazyRouteComponent(() => import("./papers/get-paper.tsx"), "PaperPage"),
  }),
  createRoute({
    getParentRoute: () => desk,
    path: "courses/$courseId/papers/$examId/answers/$answerId",
    component: lazyRouteComponent(() => import("./grading/get-paper-answer.tsx"), "GraderPage"),
  }),
] as const;
