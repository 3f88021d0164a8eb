/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { course } from "../../app/frame/layouts.tsx";
import { movedTo } from "../../shared/course/moved.ts";

/** Until version 0.4, each kind of work had its own list. People still have bookmarks and emails with these. */
const moved = <const Path extends string>(path: Path, to: string) =>
  createRoute({ getParentRoute: () => course, path, component: movedTo(to) });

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
  moved("assignments", "/work"),
  moved("assignments/new", "/work#assignment"),
  moved("quizzes", "/work"),
  moved("quizzes/games", "/work"),
  moved("tools", "/work"),
  moved("quizzes/accommodations", "/work/more-time"),
  moved("quizzes/$quizId/accommodations", "/work/more-time"),
] as const;
