/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column, course } from "../../app/frame/layouts.tsx";

export const recommendationsRoutes = [
  createRoute({
    getParentRoute: () => course,
    path: "catalog",
    component: lazyRouteComponent(() => import("./set-catalog-listing.tsx"), "CatalogListingPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "catalog",
    component: lazyRouteComponent(() => import("./list-catalog.tsx"), "CatalogPage"),
  }),
] as const;
