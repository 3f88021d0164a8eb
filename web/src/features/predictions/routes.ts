/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column } from "../../app/frame/layouts.tsx";

export const predictionsRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "predictions",
    component: lazyRouteComponent(() => import("./list-prediction-models.tsx"), "PredictionsPage"),
  }),
] as const;
