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
    component: lazyRouteComponent(() => import("./teaching-page.tsx"), "TeachingPage"),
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
    getParentRoute: () => column,
    path: "tutor-rules",
    component: lazyRouteComponent(() => import("./rules/update-school-rules.tsx"), "SchoolRulesPage"),
  }),
] as const;
