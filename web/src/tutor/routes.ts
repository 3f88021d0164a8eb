/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { course } from "../frame/layouts.tsx";

export const tutorRoutes = [
  createRoute({
    getParentRoute: () => course,
    path: "tutor",
    component: lazyRouteComponent(() => import("./chat/tutor-page.tsx"), "TutorPage"),
  }),
] as const;
