/** The course of the current page. */
import { createContext, useContext } from "react";
import type { Course } from "../../client/contract.ts";

export const CourseContext = createContext<Course | null>(null);

/** Archived courses can only be read. */
export function isOpen({ state }: Pick<Course, "state">): boolean {
  return state !== "archived";
}

/** Only works inside `CoursePage`. */
export function useCourse(): Course {
  const course = useContext(CourseContext);
  if (course === null) throw new Error("useCourse is for pages inside CoursePage");
  return course;
}
