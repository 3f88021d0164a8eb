/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column, course } from "../../app/frame/layouts.tsx";

/** What a question is about, if it was asked from a material or an assignment. */
interface AskSearch {
  readonly materialId?: string;
  readonly page?: number;
  readonly assignmentId?: string;
}

export const forumRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "forum",
    component: lazyRouteComponent(() => import("./list-threads.tsx"), "ForumPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "forum",
    component: lazyRouteComponent(() => import("./list-threads.tsx"), "CourseForumPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/forum/new",
    validateSearch: (search: Readonly<Record<string, unknown>>): AskSearch => ({
      ...(typeof search.materialId === "string" ? { materialId: search.materialId } : {}),
      ...(typeof search.page === "number" ? { page: search.page } : {}),
      ...(typeof search.assignmentId === "string" ? { assignmentId: search.assignmentId } : {}),
    }),
    component: lazyRouteComponent(() => import("./create-thread.tsx"), "AskPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/forum/$threadId",
    validateSearch: ({ page }: Readonly<Record<string, unknown>>): { page?: number } =>
      typeof page === "number" && Number.isInteger(page) && page > 0 ? { page } : {},
    component: lazyRouteComponent(() => import("./get-thread.tsx"), "ThreadPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/forum/discuss",
    component: lazyRouteComponent(() => import("./discussions/start-discussion.tsx"), "StartDiscussionPage"),
  }),
] as const;
