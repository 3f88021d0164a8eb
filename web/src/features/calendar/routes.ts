/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column } from "../../app/frame/layouts.tsx";

interface CalendarSearch {
  readonly view?: string;
  readonly day?: string;
  readonly course?: string;
}

export const calendarRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "calendar",
    validateSearch: (given: Readonly<Record<string, unknown>>): CalendarSearch => ({
      ...(typeof given.view === "string" ? { view: given.view } : {}),
      ...(typeof given.day === "string" ? { day: given.day } : {}),
      ...(typeof given.course === "string" ? { course: given.course } : {}),
    }),
    component: lazyRouteComponent(() => import("./get-calendar.tsx"), "CalendarPage"),
  }),
] as const;
