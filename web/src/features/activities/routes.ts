/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { course } from "../../app/frame/layouts.tsx";
import { redirectTo } from "../../shared/course/redirect.ts";

export const activitiesRoutes = [
  createRoute({
    getParentRoute: () => course,
    path: "work",
    component: lazyRouteComponent(() => import("./activity/list-activities.tsx"), "WorkPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "work/more-time",
    validateSearch: ({ activity }: Readonly<Record<string, unknown>>): { activity?: string } =>
      typeof activity === "string" ? { activity } : {},
    component: lazyRouteComponent(() => import("./extensions/list-extensions.tsx"), "MoreTimePage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "work/dates",
    component: lazyRouteComponent(() => import("./activity/change-dates.tsx"), "ChangeDatesPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "work/trash",
    component: lazyRouteComponent(() => import("./activity/restore-activity.tsx"), "TrashPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "activities/$activityId",
    component: lazyRouteComponent(() => import("./activity/get-activity.tsx"), "AnyActivityPage"),
  }),
  // Stored answers of the tutor link here. They are encrypted, so no migration can change them.
  createRoute({ getParentRoute: () => course, path: "assignments", component: redirectTo("/work") }),
] as const;
