/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column } from "../../../app/frame/layouts.tsx";

export const bankRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/items",
    component: lazyRouteComponent(() => import("./list-items.tsx"), "BankPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/items/new",
    component: lazyRouteComponent(() => import("./create-item.tsx"), "NewItemPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/items/$itemId",
    component: lazyRouteComponent(() => import("./update-item.tsx"), "ItemPage"),
  }),
] as const;
