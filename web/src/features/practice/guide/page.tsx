/** Instructors review topics and cards. Students find them in Study. */

import { useSearch } from "@tanstack/react-router";
import { useCourse } from "../../../shared/course/course-context.ts";
import { ToStudy } from "../../../shared/practice/to-study.tsx";

import { GuideReview } from "./get-guide-review.tsx";
import "../../skills/messages.ts";
import "../../skills/skills.css";
import "./messages.ts";
import "./guide.css";

export function GuidePage() {
  const { courseId, mayTeach } = useCourse();
  const { module: moduleId } = useSearch({ strict: false });
  const input = moduleId === undefined ? { courseId } : { courseId, moduleId };
  return mayTeach ? <GuideReview {...input} /> : <ToStudy />;
}
