/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column } from "../../../app/frame/layouts.tsx";

export const itemFileRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/question-bank/imports",
    component: lazyRouteComponent(() => import("./upload-item-import.tsx"), "ItemImportsPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/question-bank/imports/$importId",
    component: lazyRouteComponent(() => import("./get-item-import.tsx"), "ItemImportPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/question-bank/export",
    component: lazyRouteComponent(() => import("./export-items.tsx"), "ExportItemsPage"),
  }),
] as const;
