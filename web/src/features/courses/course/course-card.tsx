import { Link } from "@tanstack/react-router";
import { plainText } from "../../../../../src/shared/text/plain-text.ts";
import type { Course } from "../../../client/contract.ts";
import { RoleBadge } from "../members/role-badge.tsx";
import { StateBadge } from "./course-state.tsx";
import { Spine } from "./spine.tsx";
import "../course-pages.css";
import "../messages.ts";

/** The whole card can be clicked, but there's only one link, named after the course. */
export function CourseCard({ course }: { readonly course: Course }) {
  return (
    <article className="course-card">
      <Spine code={course.code} />
      <div className="course-card-text">
        <h3>
          <Link
            to="/courses/$courseId/home"
            params={{ courseId: course.courseId }}
            className="course-card-link"
          >
            <bdi>{course.title}</bdi>
          </Link>
        </h3>
        {course.summary !== "" && <p className="course-card-summary">{plainText(course.summary)}</p>}
        <p className="row">
          <RoleBadge role={course.myRole} />
          <StateBadge state={course.state} />
        </p>
      </div>
    </article>
  );
}
