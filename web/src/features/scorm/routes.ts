/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column } from "../../app/frame/layouts.tsx";

export const scormRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/scorm/$packageId",
    component: lazyRouteComponent(() => import("./get-scorm-package.tsx"), "ScormPackagePage"),
  }),
] as const;
