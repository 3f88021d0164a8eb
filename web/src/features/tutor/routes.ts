/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column, course } from "../../app/frame/layouts.tsx";

export const tutorRoutes = [
  createRoute({
    getParentRoute: () => course,
    path: "tutor",
    component: lazyRouteComponent(() => import("./chat/tutor-page.tsx"), "TutorPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "tutor/insights",
    component: lazyRouteComponent(() => import("./insights/get-insights.tsx"), "InsightsPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "tutor/answers",
    component: lazyRouteComponent(
      () => import("./course-answers/list-course-answers.tsx"),
      "CourseAnswersPage",
    ),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "tutor/answers/$courseAnswerId",
    component: lazyRouteComponent(() => import("./course-answers/get-course-answer.tsx"), "CourseAnswerPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "tutor/rules",
    component: lazyRouteComponent(() => import("./rules/update-course-rules.tsx"), "CourseRulesPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "tutor-rules",
    component: lazyRouteComponent(() => import("./rules/update-school-rules.tsx"), "SchoolRulesPage"),
  }),
] as const;
