/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column } from "../../../app/frame/layouts.tsx";

export const generationRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/question-bank/generate",
    validateSearch: (search: Readonly<Record<string, unknown>>): { like?: string } =>
      typeof search.like === "string" ? { like: search.like } : {},
    component: lazyRouteComponent(() => import("./generate-items.tsx"), "GeneratePage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/question-bank/generate/$generationId",
    component: lazyRouteComponent(() => import("./get-generation.tsx"), "GenerationPage"),
  }),
] as const;
