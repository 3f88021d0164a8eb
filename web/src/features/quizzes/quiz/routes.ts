/** A quiz with its tabs for instructors, and the grader. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column, desk } from "../../../app/frame/layouts.tsx";

const quiz = createRoute({
  getParentRoute: () => column,
  path: "courses/$courseId/quizzes/$quizId",
  component: lazyRouteComponent(() => import("./get-quiz.tsx"), "QuizPage"),
});

export const quizRoutes = [
  quiz,
  createRoute({
    getParentRoute: () => quiz,
    path: "/",
    component: lazyRouteComponent(() => import("./set-quiz-parts.tsx"), "BuilderPage"),
  }),
  createRoute({
    getParentRoute: () => quiz,
    path: "settings",
    component: lazyRouteComponent(() => import("./update-quiz.tsx"), "SettingsPage"),
  }),
  createRoute({
    getParentRoute: () => quiz,
    path: "monitor",
    component: lazyRouteComponent(() => import("../exams/monitor-exam.tsx"), "MonitorPage"),
  }),
  createRoute({
    getParentRoute: () => quiz,
    path: "results",
    component: lazyRouteComponent(() => import("../results/list-results.tsx"), "ResultsPage"),
  }),
  createRoute({
    getParentRoute: () => quiz,
    path: "grading",
    component: lazyRouteComponent(() => import("../results/list-asked-items.tsx"), "GradingPage"),
  }),
  createRoute({
    getParentRoute: () => quiz,
    path: "statistics",
    component: lazyRouteComponent(() => import("../results/get-quiz-statistics.tsx"), "StatisticsPage"),
  }),
  createRoute({
    getParentRoute: () => desk,
    path: "courses/$courseId/quizzes/$quizId/grade/$itemId",
    validateSearch: (search: Readonly<Record<string, unknown>>): { answer?: string } =>
      typeof search.answer === "string" ? { answer: search.answer } : {},
    component: lazyRouteComponent(() => import("../results/get-answer-to-grade.tsx"), "GraderPage"),
  }),
] as const;
