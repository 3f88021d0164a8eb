/** What the pages in the tabs of a course share. They get the course from `useCourse`. */

import { Link, Outlet, useParams } from "@tanstack/react-router";
import { useState } from "react";
import { isNotFound } from "../../../client/client.ts";
import { useRead } from "../../../client/data.ts";
import { CourseContext } from "../../../shared/course/course-context.ts";
import { Button } from "../../../ui/button.tsx";
import { EmptyState, PageHead, Skeleton } from "../../../ui/elements.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { JoinCourseDialog } from "../members/join-course.tsx";
import { StateNotice } from "./course-state.tsx";
import "../announcements/announcements.css";
import "../course-pages.css";
import "../messages.ts";

export function CoursePage() {
  const { courseId = "" } = useParams({ strict: false });
  const { data: course, error, refetch } = useRead("courses.getCourse", { courseId });
  if (course !== undefined)
    return (
      <CourseContext value={course}>
        <StateNotice course={course} />
        <Outlet />
      </CourseContext>
    );
  if (isNotFound(error)) return <CourseNotFound />;
  return error === null ? (
    <Skeleton lines={4} />
  ) : (
    <ErrorNotice error={error} onRetry={() => void refetch()} />
  );
}

function CourseNotFound() {
  const [isJoining, setJoining] = useState(false);
  return (
    <>
      <PageHead title={text("course.notFound")} />
      <EmptyState icon="book" title={text("course.notFoundTitle")} hint={text("course.notFoundHint")}>
        <div className="row">
          <Button look="primary" icon="key" onPress={() => setJoining(true)}>
            {text("courses.join")}
          </Button>
          <Link to="/" className="button" data-look="plain">
            {text("course.backToCourses")}
          </Link>
        </div>
      </EmptyState>
      <JoinCourseDialog isOpen={isJoining} onClose={() => setJoining(false)} />
    </>
  );
}
