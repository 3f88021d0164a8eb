/** The course of the current address, with its places. */
import { useLocation, useParams } from "@tanstack/react-router";
import { useRead } from "../../../client/data.ts";
import { coursePaths, courseTabs } from "../../../shared/features.ts";
import { closest, visibleTabs } from "./places.ts";

const otherPaths = coursePaths.map(([path, place]) => ({ path, place }));

export type CoursePlaces = NonNullable<ReturnType<typeof useCoursePlaces>>;

/** Null outside a course, and until the course has loaded. */
export function useCoursePlaces() {
  const courseId = useParams({ strict: false, select: (params) => params.courseId });
  const pathname = useLocation({ select: (location) => location.pathname });
  const input = courseId === undefined ? null : { courseId };
  const course = useRead("courses.getCourse", input).data;
  const filled = useRead("courses.listFilledParts", input);
  if (course === undefined) return null;
  const base = `/courses/${courseId}`;
  const path = pathname.slice(base.length).replace(/\/$/, "");
  // If the node can't say what is filled, for example during an upgrade, an empty place is better than a missing one.
  const parts = filled.data?.parts ?? (filled.isError ? courseTabs.flatMap(({ needs = [] }) => needs) : []);
  const tabs = visibleTabs(courseTabs, course, parts);
  // Students and staff have different tabs for some pages, so their own come first.
  const paths = tabs.flatMap((tab) => [tab.path, ...(tab.includes ?? [])].map((path) => ({ path, tab })));
  const openTab = closest(paths, path)?.tab ?? closest(courseTabs, path);
  return {
    course,
    tabs: tabs.map((tab) => ({
      ...tab,
      href: `${base}${tab.path}`,
      isUnused: tab.isExtra === true && !tab.needs?.some((part) => parts.includes(part)),
    })),
    openTab,
    openPlace: (openTab ?? closest(otherPaths, path))?.place,
    /** Whether this is the tab's own page, and not one below it. */
    isAtTab: openTab?.path === path,
  };
}
