/** The addresses of live classes. One page shows a class before, during and after it. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column, course } from "../../app/frame/layouts.tsx";

export const liveClassesRoutes = [
  createRoute({
    getParentRoute: () => course,
    path: "live-classes",
    component: lazyRouteComponent(() => import("./class/list-classes.tsx"), "ClassesPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/live-classes/$classId",
    component: lazyRouteComponent(() => import("./class/get-class.tsx"), "ClassPage"),
  }),
] as const;
