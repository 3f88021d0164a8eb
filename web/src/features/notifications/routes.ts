/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column, root } from "../../app/frame/layouts.tsx";

export const notificationsRoutes = [
  createRoute({
    getParentRoute: () => root,
    path: "unsubscribe",
    component: lazyRouteComponent(() => import("./unsubscribe.tsx"), "UnsubscribePage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "notifications",
    component: lazyRouteComponent(() => import("./list-notifications.tsx"), "NotificationsPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "notifications/preferences",
    component: lazyRouteComponent(
      () => import("./notification-preferences.tsx"),
      "NotificationPreferencesPage",
    ),
  }),
] as const;
