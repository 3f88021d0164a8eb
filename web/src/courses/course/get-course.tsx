/** The header and tabs of a course. The pages below get the course from `useCourse`. */

import { Link, Outlet, useLocation, useParams } from "@tanstack/react-router";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { CallError } from "../../client.ts";
import type { Course } from "../../contract.ts";
import { useRead } from "../../data.ts";
import { courseTabs } from "../../features.ts";
import { Markdown } from "../../materials/pages/markdown.tsx";
import { AskTutor } from "../../tutor/chat/ask-button.tsx";
import { Button } from "../../ui/button.tsx";
import { ErrorNotice } from "../../ui/notice.tsx";
import { EmptyState, PageHead, Skeleton } from "../../ui/pieces.tsx";
import { labelOf, useText } from "../../ui/text.ts";
import { CourseContext, isOpen } from "../course-context.ts";
import { JoinCourseDialog } from "../members/join-course.tsx";
import { RoleBadge } from "../members/role-badge.tsx";
import { StateBadge, StateNotice } from "./course-state.tsx";
import { PreviewCourse } from "./preview-course.tsx";
import "../announcements/announcements.css";
import "../course-pages.css";
import "../messages.ts";

export function CoursePage() {
  const { courseId = "" } = useParams({ strict: false });
  return (
    <CourseLayout courseId={courseId}>
      <Outlet />
    </CourseLayout>
  );
}

export interface CourseLayoutProps {
  readonly courseId: string;
  readonly children: ReactNode;
}

export function CourseLayout({ courseId, children }: CourseLayoutProps) {
  const { data: course, error, refetch } = useRead("courses.getCourse", { courseId });
  if (course !== undefined)
    return (
      <CourseContext value={course}>
        <CourseHead course={course} />
        <StateNotice course={course} />
        {children}
      </CourseContext>
    );
  if (error instanceof CallError && error.status === 404) return <CourseNotFound />;
  return (
    <div className="stack-wide">
      {error !== null ? (
        <ErrorNotice error={error} onRetry={() => void refetch()} />
      ) : (
        <>
          <span className="skeleton course-title-skeleton" />
          <Skeleton lines={4} />
        </>
      )}
    </div>
  );
}

function CourseHead({ course }: { readonly course: Course }) {
  const text = useText();
  const { courseId } = course;
  const pathname = useLocation({ select: (location) => location.pathname });
  const bar = useRef<HTMLElement>(null);
  const shown = tabsOf(course);
  const open = shown.findLast(({ to }) => pathname.startsWith(to));
  const openPart = open?.part;
  const unread = useRead("courses.countUnreadAnnouncements", { courseId }).data?.items[0]?.unread ?? 0;
  useEffect(() => {
    // On a phone, the tabs are wider than the screen, so scroll to the open one, and again when the unread count widens
    // them. `scrollIntoView` would make the Tab key start here, past the skip link.
    const tab = openPart === undefined ? null : bar.current?.querySelector("[aria-current=page]");
    if (bar.current == null || tab == null) return;
    const [around, within] = [bar.current.getBoundingClientRect(), tab.getBoundingClientRect()];
    bar.current.scrollLeft += within.left + within.width / 2 - (around.left + around.width / 2);
  }, [openPart, unread > 0]);
  return (
    <>
      <PageHead
        title={course.title}
        documentTitle={
          open === undefined
            ? course.title
            : `${labelOf(`course.${open.part}`)} · ${course.code} ${course.title}`
        }
        path={
          <p className="row soft">
            <strong>{course.code}</strong>
            <span>{course.term}</span>
            <RoleBadge role={course.myRole} />
            <StateBadge state={course.state} />
          </p>
        }
        actions={
          course.mayTeach ? (
            <>
              {isOpen(course) && <PreviewCourse courseId={courseId} />}
              {course.mayManage && (
                <Link
                  to="/courses/$courseId/settings"
                  params={{ courseId }}
                  className="button"
                  data-look="plain"
                >
                  {text("settings.link")}
                </Link>
              )}
            </>
          ) : (
            <AskTutor course={course} />
          )
        }
      />
      <nav ref={bar} className="tabs course-tabs" aria-label={text("course.tabs")}>
        {shown.map(({ part, to }) => (
          <Link key={part} to={to} className="tab" activeOptions={{ exact: part === "contents" }}>
            {labelOf(`course.${part}`)}
            {part === "announcements" && <UnreadAnnouncements count={unread} />}
          </Link>
        ))}
      </nav>
      {open?.part === "contents" && course.summary !== "" && (
        <div className="course-summary">
          <Markdown source={course.summary} />
        </div>
      )}
    </>
  );
}

function UnreadAnnouncements({ count }: { readonly count: number }) {
  const text = useText();
  if (count === 0) return null;
  return (
    <span className="tab-count">
      <span aria-hidden="true">{count}</span>
      <span className="visually-hidden">{text("announcements.unread", { count })}</span>
    </span>
  );
}

function tabsOf({ courseId, mayTeach, myRole }: Course) {
  const isOneOf = { everyone: true, participants: mayTeach || myRole === "student", staff: mayTeach };
  return courseTabs
    .filter(({ shownTo }) => isOneOf[shownTo])
    .map(({ name, path }) => ({ part: name, to: `/courses/${courseId}${path}` }));
}

function CourseNotFound() {
  const text = useText();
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
