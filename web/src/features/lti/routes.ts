/** The addresses of the pages in this folder. Those below `/lti` belong to the server. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column, course, integrations, root } from "../../app/frame/layouts.tsx";

export const ltiRoutes = [
  createRoute({
    getParentRoute: () => integrations,
    path: "lti",
    component: lazyRouteComponent(() => import("./admin/list-registrations.tsx"), "RegistrationsPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "connections",
    component: lazyRouteComponent(() => import("./inbound/list-connections.tsx"), "ConnectionsPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/tools/$linkId",
    component: lazyRouteComponent(() => import("./links/begin-launch.tsx"), "LinkPage"),
  }),
  createRoute({
    getParentRoute: () => root,
    path: "launch",
    component: lazyRouteComponent(() => import("./inbound/complete-launch.tsx"), "LaunchPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "launches/$launchId",
    component: lazyRouteComponent(() => import("./inbound/get-arrival.tsx"), "ArrivalPage"),
  }),
] as const;
