/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column } from "../../app/frame/layouts.tsx";

export const offlineRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "offline",
    component: lazyRouteComponent(() => import("./offline-page.tsx"), "OfflinePage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "share",
    validateSearch: ({ failed }: Readonly<Record<string, unknown>>): { failed?: boolean } =>
      failed === true ? { failed } : {},
    component: lazyRouteComponent(() => import("./share-page.tsx"), "SharePage"),
  }),
] as const;
