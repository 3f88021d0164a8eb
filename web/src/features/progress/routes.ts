/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { course } from "../../app/frame/layouts.tsx";

export const progressRoutes = [
  createRoute({
    getParentRoute: () => course,
    path: "progress",
    validateSearch: ({ view }: Record<string, unknown>): { view?: string } =>
      typeof view === "string" ? { view } : {},
    component: lazyRouteComponent(() => import("./get-course-progress.tsx"), "ProgressPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "progress/$studentId",
    component: lazyRouteComponent(() => import("./get-course-progress.tsx"), "StudentProgressPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "messages/$messageId",
    component: lazyRouteComponent(() => import("./interventions/get-message.tsx"), "MessagePage"),
  }),
] as const;
