/** For the addresses of pages that are now part of Study. People have bookmarks, and notifications have links. */
import { Navigate } from "@tanstack/react-router";
import { useCourse } from "../course/course-context.ts";

export function ToStudy() {
  const { courseId } = useCourse();
  return <Navigate to="/courses/$courseId/practice" params={{ courseId }} replace />;
}
