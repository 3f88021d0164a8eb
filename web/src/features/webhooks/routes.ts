/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { integrations } from "../../app/frame/layouts.tsx";

export const webhooksRoutes = [
  createRoute({
    getParentRoute: () => integrations,
    path: "webhooks",
    component: lazyRouteComponent(() => import("./list-webhooks.tsx"), "WebhooksPage"),
  }),
  createRoute({
    getParentRoute: () => integrations,
    path: "webhooks/$webhookId",
    component: lazyRouteComponent(() => import("./list-messages.tsx"), "WebhookPage"),
  }),
] as const;
