/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column, course } from "../../app/frame/layouts.tsx";

/** What a question is about, if it was asked from a material or an assignment. */
interface AskSearch {
  readonly materialId?: string;
  readonly page?: number;
  readonly assignmentId?: string;
}

export const queriesRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "queries",
    component: lazyRouteComponent(() => import("./get-queries.tsx"), "QueriesPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "queries",
    component: lazyRouteComponent(() => import("./get-queries.tsx"), "CourseQueriesPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/queries/new",
    validateSearch: (search: Readonly<Record<string, unknown>>): AskSearch => ({
      ...(typeof search.materialId === "string" ? { materialId: search.materialId } : {}),
      ...(typeof search.page === "number" ? { page: search.page } : {}),
      ...(typeof search.assignmentId === "string" ? { assignmentId: search.assignmentId } : {}),
    }),
    component: lazyRouteComponent(() => import("./create-query.tsx"), "AskPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/queries/$queryId",
    validateSearch: ({ page }: Readonly<Record<string, unknown>>): { page?: number } =>
      typeof page === "number" && Number.isInteger(page) && page > 0 ? { page } : {},
    component: lazyRouteComponent(() => import("./get-query.tsx"), "QueryPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/queries/discuss",
    component: lazyRouteComponent(() => import("./forum/start-discussion.tsx"), "StartDiscussionPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "forum-health",
    component: lazyRouteComponent(() => import("./forum/get-forum-health.tsx"), "ForumHealthPage"),
  }),
] as const;
