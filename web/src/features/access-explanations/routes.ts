/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column } from "../../app/frame/layouts.tsx";
import { accessAddress } from "./thing-address.ts";

export const accessExplanationsRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "access",
    validateSearch: accessAddress,
    component: lazyRouteComponent(() => import("./explain-access.tsx"), "AccessPage"),
  }),
] as const;
