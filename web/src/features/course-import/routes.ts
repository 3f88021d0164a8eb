/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column, course } from "../../app/frame/layouts.tsx";

export const courseImportRoutes = [
  createRoute({
    getParentRoute: () => course,
    path: "imports",
    component: lazyRouteComponent(() => import("./upload-course-import.tsx"), "CourseImportsPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/imports/$importId",
    component: lazyRouteComponent(() => import("./get-course-import.tsx"), "CourseImportPage"),
  }),
] as const;
