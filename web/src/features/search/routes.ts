/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column } from "../../app/frame/layouts.tsx";
import { isSearchKind, type SearchAddress } from "./search-address.ts";

export const searchRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "search",
    validateSearch: (given: Readonly<Record<string, unknown>>): SearchAddress => ({
      ...(given.q === undefined ? {} : { q: String(given.q) }),
      ...(isSearchKind(given.kind) ? { kind: given.kind } : {}),
      ...(typeof given.course === "string" ? { course: given.course } : {}),
    }),
    component: lazyRouteComponent(() => import("./search.tsx"), "SearchPage"),
  }),
] as const;
