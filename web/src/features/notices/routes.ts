/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column, root } from "../../app/frame/layouts.tsx";

export const noticesRoutes = [
  createRoute({
    getParentRoute: () => root,
    path: "unsubscribe",
    component: lazyRouteComponent(() => import("./unsubscribe.tsx"), "UnsubscribePage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "notices",
    component: lazyRouteComponent(() => import("./list-notices.tsx"), "NoticesPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "notices/preferences",
    component: lazyRouteComponent(() => import("./notice-preferences.tsx"), "NoticePreferencesPage"),
  }),
] as const;
