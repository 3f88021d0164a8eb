/** The addresses of the pages in this folder. A problem fills the screen. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { course, frame } from "../../app/frame/layouts.tsx";

export const problemsRoutes = [
  createRoute({
    getParentRoute: () => course,
    path: "problems/$sheetId",
    component: lazyRouteComponent(() => import("./sheets/get-sheet.tsx"), "SheetPage"),
  }),
  createRoute({
    getParentRoute: () => frame,
    path: "courses/$courseId/practice/problems/$problemId",
    component: lazyRouteComponent(() => import("./work/get-problem.tsx"), "ProblemPage"),
  }),
] as const;
