/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column } from "../../app/frame/layouts.tsx";

const privacyPage = lazyRouteComponent(() => import("./privacy-page.tsx"), "PrivacyPage");

export const consentRoutes = [
  createRoute({ getParentRoute: () => column, path: "privacy", component: privacyPage }),
  createRoute({ getParentRoute: () => column, path: "privacy/$personId", component: privacyPage }),
  createRoute({
    getParentRoute: () => column,
    path: "school-privacy",
    component: lazyRouteComponent(() => import("./school-privacy-page.tsx"), "SchoolPrivacyPage"),
  }),
] as const;
