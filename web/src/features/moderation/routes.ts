/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { course } from "../../app/frame/layouts.tsx";

export const moderationRoutes = [
  createRoute({
    getParentRoute: () => course,
    path: "moderation",
    component: lazyRouteComponent(() => import("./list-cases.tsx"), "ModerationPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "moderation/$caseId",
    component: lazyRouteComponent(() => import("./list-cases.tsx"), "CasePage"),
  }),
] as const;
