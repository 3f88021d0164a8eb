/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column } from "../../../app/frame/layouts.tsx";

export const bankRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/question-bank",
    component: lazyRouteComponent(() => import("./list-items.tsx"), "BankPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/question-bank/new",
    component: lazyRouteComponent(() => import("./create-item.tsx"), "NewItemPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/question-bank/$itemId",
    component: lazyRouteComponent(() => import("./update-item.tsx"), "ItemPage"),
  }),
] as const;
