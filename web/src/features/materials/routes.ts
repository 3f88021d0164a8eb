/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column, course, desk } from "../../app/frame/layouts.tsx";

export const materialsRoutes = [
  createRoute({
    getParentRoute: () => course,
    path: "/",
    component: lazyRouteComponent(() => import("./contents/get-course-contents.tsx"), "ContentsPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "reading",
    component: lazyRouteComponent(() => import("./reading/readers.tsx"), "ReadersPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/materials/$materialId/edit",
    component: lazyRouteComponent(() => import("./pages/edit-page.tsx"), "EditPagePage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/materials/$materialId/text",
    component: lazyRouteComponent(() => import("./material/extracted-text.tsx"), "ExtractedTextPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/materials/$materialId/captions",
    component: lazyRouteComponent(() => import("./captions/get-transcript.tsx"), "TranscriptPage"),
  }),
  createRoute({
    getParentRoute: () => desk,
    path: "courses/$courseId/materials/$materialId",
    component: lazyRouteComponent(() => import("./material/get-course-material.tsx"), "MaterialPage"),
  }),
] as const;
