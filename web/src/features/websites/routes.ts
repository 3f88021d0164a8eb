/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column, course, desk } from "../../app/frame/layouts.tsx";

const websitePage = lazyRouteComponent(() => import("./website/get-website.tsx"), "WebsitePage");
const articlePage = lazyRouteComponent(() => import("./pages/get-web-page.tsx"), "WebPagePage");

export const websitesRoutes = [
  createRoute({
    getParentRoute: () => course,
    path: "websites",
    component: lazyRouteComponent(() => import("./website/list-websites.tsx"), "CourseWebsitesPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/websites/$websiteId",
    component: websitePage,
  }),
  createRoute({
    getParentRoute: () => desk,
    path: "courses/$courseId/websites/pages/$pageId",
    component: articlePage,
  }),
  createRoute({
    getParentRoute: () => column,
    path: "library",
    component: lazyRouteComponent(() => import("./website/list-websites.tsx"), "LibraryPage"),
  }),
  createRoute({ getParentRoute: () => column, path: "library/$websiteId", component: websitePage }),
  createRoute({ getParentRoute: () => desk, path: "library/pages/$pageId", component: articlePage }),
] as const;
