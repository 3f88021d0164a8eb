/** The breadcrumb of pages about questions. */
import { Link } from "@tanstack/react-router";
import type { Course } from "../../client/contract.ts";
import { Breadcrumbs } from "../../ui/breadcrumbs.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";

export function CourseCrumbs({ course }: { readonly course: Course }) {
  const params = { courseId: course.courseId };
  return (
    <Breadcrumbs>
      <Link to="/courses/$courseId" params={params}>
        {course.title}
      </Link>
      <Link to="/courses/$courseId/forum" params={params}>
        {text("forum.title")}
      </Link>
    </Breadcrumbs>
  );
}
