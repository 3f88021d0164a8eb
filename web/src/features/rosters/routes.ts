/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { integrations } from "../../app/frame/layouts.tsx";

export const rostersRoutes = [
  createRoute({
    getParentRoute: () => integrations,
    path: "rosters",
    component: lazyRouteComponent(() => import("./upload-one-roster.tsx"), "RostersPage"),
  }),
  createRoute({
    getParentRoute: () => integrations,
    path: "rosters/$importId",
    component: lazyRouteComponent(() => import("./get-one-roster.tsx"), "RosterPage"),
  }),
] as const;
