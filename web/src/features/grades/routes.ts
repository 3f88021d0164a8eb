/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { course } from "../../app/frame/layouts.tsx";

export const gradesRoutes = [
  createRoute({
    getParentRoute: () => course,
    path: "grades",
    validateSearch: ({ student }: Readonly<Record<string, unknown>>): { student?: string | undefined } =>
      typeof student === "string" ? { student } : {},
    component: lazyRouteComponent(() => import("./get-gradebook.tsx"), "GradesPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "grades/scheme",
    component: lazyRouteComponent(() => import("./update-grading-scheme.tsx"), "GradingSchemePage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "grades/imports/$importId",
    component: lazyRouteComponent(() => import("./imports/get-grade-import.tsx"), "GradeImportPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "grades/final",
    component: lazyRouteComponent(() => import("./final/get-final-grades.tsx"), "FinalGradesPage"),
  }),
] as const;
