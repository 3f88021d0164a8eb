/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column } from "../../app/frame/layouts.tsx";

export const modelsRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "models",
    component: lazyRouteComponent(() => import("./get-settings.tsx"), "ModelsPage"),
  }),
] as const;
