/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column } from "../../app/frame/layouts.tsx";

export const clusterRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "cluster",
    component: lazyRouteComponent(() => import("./get-cluster.tsx"), "ClusterPage"),
  }),
] as const;
