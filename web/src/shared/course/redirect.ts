import { useRouter } from "@tanstack/react-router";
import { useEffect } from "react";
import { useCourse } from "./course-context.ts";

/** A page that opens `path`, which follows the course's own path. */
export function redirectTo(path: string) {
  return function Redirect() {
    const { courseId } = useCourse();
    const { history } = useRouter();
    useEffect(() => history.replace(`/courses/${courseId}${path}`), [history, courseId]);
    return null;
  };
}
