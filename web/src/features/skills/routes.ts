/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { course } from "../../app/frame/layouts.tsx";

/** With `student`, an instructor sees that student's pages. */
function studentIn({ student }: Record<string, unknown>): { student?: string } {
  return typeof student === "string" ? { student } : {};
}

export const skillsRoutes = [
  createRoute({
    getParentRoute: () => course,
    path: "skills",
    validateSearch: studentIn,
    component: lazyRouteComponent(() => import("./pages.tsx"), "SkillsPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "skills/$skillId",
    validateSearch: studentIn,
    component: lazyRouteComponent(() => import("./pages.tsx"), "SkillPage"),
  }),
] as const;
