/** Makes the pages of an archived course read-only, and hides what a limited assistant can't do. */
import { Link, useParams } from "@tanstack/react-router";
import type { ReactNode } from "react";
import { useRead } from "../../client/data.ts";
import { text } from "../../ui/text.ts";
import { isOpen } from "./course-context.ts";

function useCourseOfAddress() {
  const { courseId } = useParams({ strict: false });
  return useRead("courses.getCourse", courseId === undefined ? null : { courseId }).data;
}

/** Assumes that the course is open until it has loaded. */
export function useIsOpen(): boolean {
  const course = useCourseOfAddress();
  return course === undefined || isOpen(course);
}

/** Hides its children in an archived course. */
export function IfOpen({ children }: { readonly children: ReactNode }) {
  return useIsOpen() ? children : null;
}

/**
 * Whether to hide something from an assistant who is limited to their sections: what covers the whole course, or changes an
 * activity that other sections have. It's hidden while the course loads.
 */
export function useIsLimited(activityId = ""): boolean {
  const { courseId } = useParams({ strict: false });
  const course = useCourseOfAddress();
  if (course === undefined) return courseId !== undefined;
  return course.isLimited === true && !course.ownActivityIds?.includes(activityId);
}

/** Hides its children where `useIsLimited` says so. */
export function UnlessLimited({
  activityId,
  children,
}: {
  readonly activityId?: string;
  readonly children: ReactNode;
}) {
  return useIsLimited(activityId) ? null : children;
}

/** Explains why an archived course can't be changed, with a link to reopen it. */
export function ArchivedBanner() {
  const course = useCourseOfAddress();
  if (course === undefined || isOpen(course)) return null;
  const { courseId, mayManage } = course;
  return (
    <p className="connection archived" role="status">
      {text("archived.banner")}{" "}
      {mayManage && (
        <Link to="/courses/$courseId/settings" params={{ courseId }}>
          {text("archived.reopen")}
        </Link>
      )}
    </p>
  );
}
