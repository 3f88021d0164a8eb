/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { course } from "../frame/layouts.tsx";

export const progressRoutes = [
  createRoute({
    getParentRoute: () => course,
    path: "progress",
    component: lazyRouteComponent(() => import("./get-course-progress.tsx"), "ProgressPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "progress/$studentId",
    component: lazyRouteComponent(() => import("./get-course-progress.tsx"), "StudentProgressPage"),
  }),
] as const;
