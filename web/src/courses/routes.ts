/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column, course, frame, root } from "../frame/layouts.tsx";
import { JoinCoursePage } from "./join-course.tsx";
import { CoursesPage } from "./list-courses.tsx";

export const coursesRoutes = [
  createRoute({
    getParentRoute: () => root,
    path: "enrol",
    component: lazyRouteComponent(() => import("./open-course-link.tsx"), "EnrolPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses",
    component: CoursesPage,
  }),
  createRoute({
    getParentRoute: () => column,
    path: "terms",
    component: lazyRouteComponent(() => import("./list-terms.tsx"), "TermsPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "trash",
    component: lazyRouteComponent(() => import("./list-trashed-courses.tsx"), "TrashPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "storage",
    component: lazyRouteComponent(() => import("./list-course-storage.tsx"), "StoragePage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/settings",
    component: lazyRouteComponent(() => import("./course-settings.tsx"), "CourseSettingsPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "courses/$courseId/copy",
    validateSearch: (search: Readonly<Record<string, unknown>>): { copy?: string } =>
      typeof search.copy === "string" ? { copy: search.copy } : {},
    component: lazyRouteComponent(() => import("./copy-course.tsx"), "CopyCoursePage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "join",
    validateSearch: (search: Readonly<Record<string, unknown>>): { code?: string } =>
      search.code === undefined ? {} : { code: String(search.code).slice(0, 40) },
    component: JoinCoursePage,
  }),
  createRoute({
    getParentRoute: () => course,
    path: "announcements",
    component: lazyRouteComponent(() => import("./list-announcements.tsx"), "AnnouncementsPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "announcements/$announcementId",
    component: lazyRouteComponent(() => import("./get-announcement.tsx"), "AnnouncementPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "people",
    component: lazyRouteComponent(() => import("./list-enrolments.tsx"), "CoursePeoplePage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "people/imports",
    component: lazyRouteComponent(() => import("./imports/import-members.tsx"), "ImportMembersPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "people/imports/$importId",
    component: lazyRouteComponent(() => import("./imports/get-member-import.tsx"), "MemberImportPage"),
  }),
  createRoute({
    getParentRoute: () => course,
    path: "groups",
    component: lazyRouteComponent(() => import("./list-groups.tsx"), "GroupsPage"),
  }),
  createRoute({
    getParentRoute: () => frame,
    path: "courses/$courseId/qr",
    validateSearch: (search: Readonly<Record<string, unknown>>): { link?: string } =>
      typeof search.link === "string" ? { link: search.link } : {},
    component: lazyRouteComponent(() => import("./join-qr.tsx"), "JoinQrPage"),
  }),
] as const;
