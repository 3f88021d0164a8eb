/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column } from "../../app/frame/layouts.tsx";

export const observersRoutes = [
  createRoute({
    getParentRoute: () => column,
    path: "students/$studentId",
    component: lazyRouteComponent(() => import("./get-observed-student.tsx"), "ObservedStudentPage"),
  }),
  createRoute({
    getParentRoute: () => column,
    path: "students/$studentId/courses/$studiedCourseId",
    component: lazyRouteComponent(() => import("./observed-course.tsx"), "ObservedCoursePage"),
  }),
] as const;
