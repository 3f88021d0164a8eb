/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column, desk } from "../../app/frame/layouts.tsx";

const editPage = lazyRouteComponent(() => import("./assignment/edit-assignment.tsx"), "EditAssignmentPage");

export const assignmentsRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/assignments/$assignmentId",
    component: lazyRouteComponent(() => import("./assignment/get-assignment.tsx"), "AssignmentPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/assignments/new",
    component: editPage,
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/assignments/$assignmentId/edit",
    component: editPage,
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/assignments/$assignmentId/submissions",
    component: lazyRouteComponent(
      () => import("./submissions/get-submitted-assignment.tsx"),
      "SubmissionsPage",
    ),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/assignments/$assignmentId/rubric",
    component: lazyRouteComponent(() => import("./rubrics/edit-rubric.tsx"), "RubricPage"),
  }),
  createRoute({
    getParentRoute: () => desk,
    path: "courses/$courseId/assignments/$assignmentId/grade",
    validateSearch: (search: Readonly<Record<string, unknown>>): { submission?: string } =>
      typeof search.submission === "string" ? { submission: search.submission } : {},
    component: lazyRouteComponent(() => import("./grading/grade-submission.tsx"), "GradePage"),
  }),
  createRoute({
    getParentRoute: () => desk,
    path: "courses/$courseId/assignments/$assignmentId/notes",
    component: lazyRouteComponent(() => import("./annotations/my-notes.tsx"), "MyNotesPage"),
  }),
] as const;
