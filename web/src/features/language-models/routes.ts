/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column } from "../../app/frame/layouts.tsx";

export const languageModelsRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "language-models",
    component: lazyRouteComponent(() => import("./get-settings.tsx"), "ModelsPage"),
  }),
] as const;
