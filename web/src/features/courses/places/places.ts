/** Decides which places of a course someone sees, and which one an address belongs to. */
import type { Course } from "../../../client/contract.ts";
import type { CourseTab, Place } from "../../../shared/feature.ts";

export const mainPlaces: readonly Place[] = ["home", "content", "work", "study", "discuss", "grades"];

/** The tabs or actions that someone sees. `filled` names the parts of the course that have something for students. */
export function visibleTabs<Tab extends Pick<CourseTab, "shownTo" | "needs">>(
  tabs: readonly Tab[],
  { mayTeach, mayManage, myRole, isLimited }: Pick<Course, "isLimited" | "mayTeach" | "mayManage" | "myRole">,
  filled: readonly string[],
): Tab[] {
  const isOneOf = {
    everyone: true,
    participants: mayTeach || myRole === "student",
    students: myRole === "student",
    staff: mayTeach,
    wholeCourse: mayTeach && !isLimited,
    managers: mayManage,
  };
  return tabs.filter(
    ({ shownTo, needs }) =>
      isOneOf[shownTo] && (mayTeach || needs === undefined || needs.some((part) => filled.includes(part))),
  );
}

/** The entry with the longest path that `path` is at or below. All paths are relative to the course's path. */
export function closest<Entry extends { readonly path: string }>(
  entries: readonly Entry[],
  path: string,
): Entry | undefined {
  const isWithin = (entry: Entry) =>
    path === entry.path || (entry.path !== "" && path.startsWith(`${entry.path}/`));
  return entries.filter(isWithin).sort((one, other) => other.path.length - one.path.length)[0];
}
