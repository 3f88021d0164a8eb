/** The home of a course: what to continue, what is due and new, and what waits for its instructors. */

import { Link } from "@tanstack/react-router";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useMe } from "../../../app/frame/me.ts";
import type { Course } from "../../../client/contract.ts";
import { usePages, useRead } from "../../../client/data.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { NextStep } from "../../../shared/practice/next-step.tsx";
import { useMedia } from "../../../ui/media.ts";
import { text } from "../../../ui/text.ts";
import { DueList } from "../../progress/due-list.tsx";
import { LiveNow, News, ToDo, useIsDueFirst } from "../../progress/get-today.tsx";
import { ModuleProgress } from "../../progress/module-progress.tsx";
import { AnnouncementCard } from "../announcements/announcement-card.tsx";
import { NoInstructor } from "../members/no-instructor.tsx";
import { RoleBadge } from "../members/role-badge.tsx";
import { FirstSteps } from "./first-steps.tsx";
import "../messages.ts";

const TopDecisions = lazyPart(
  async () => (await import("../../progress/dashboard/list-decisions.tsx")).TopDecisions,
);
const JoinRequests = lazyPart(async () => (await import("../sign-up/list-join-requests.tsx")).JoinRequests);
const AddSyllabus = lazyPart(async () => (await import("./add-syllabus.tsx")).AddSyllabus);
const AskConsent = lazyPart(async () => (await import("../../tutor/chat/ask-consent.tsx")).AskConsent);

export function CourseHomePage() {
  const course = useCourse();
  const { courseId } = course;
  const today = useRead("progress.getToday", { courseId });
  const mayConsent = useMe().view === null && course.myRole === "student";
  const consent = useRead("language-models.getConsent", mayConsent ? {} : null).data;
  const isDueFirst = useIsDueFirst(today.data);
  // In one column, "About this course" is far down the page.
  const isSyllabusFirst = useMedia("(max-width: 68rem)") && !course.mayTeach;
  return (
    <Loaded of={today}>
      {(data) => (
        <div className="today">
          <div className="stack-wide">
            <NoInstructor course={course} />
            <LiveNow today={data} isInCourse />
            {isSyllabusFirst && <Syllabus course={course} />}
            {isDueFirst && <DueList today={data} isInCourse />}
            {consent?.isUndecided && <AskConsent purpose="hosted_models" />}
            {course.mayManage && isOpen(course) && <JoinRequests courseId={courseId} />}
            {course.mayManage && isOpen(course) && <FirstSteps course={course} />}
            <NextStep courseId={courseId} />
            <ToDo today={data} isInCourse />
            {data.teaches && <TopDecisions courseId={courseId} />}
            <LatestAnnouncement course={course} />
          </div>
          <div className="stack-wide">
            <section className="section" aria-labelledby="about">
              <h2 id="about">{text("course.about")}</h2>
              <p className="row soft">
                <strong>{course.code}</strong>
                <span>{course.term}</span>
                <RoleBadge role={course.myRole} />
              </p>
              {!isSyllabusFirst && <Syllabus course={course} />}
              {course.summary !== "" && (
                <div className="course-summary">
                  <Markdown source={course.summary} />
                </div>
              )}
            </section>
            {course.myRole === "student" && <ModuleProgress courseId={courseId} />}
            {data.studies && <News today={data} isInCourse />}
          </div>
        </div>
      )}
    </Loaded>
  );
}

function Syllabus({ course }: { readonly course: Course }) {
  const { courseId } = course;
  const items = useRead("materials.getCourseContents", { courseId, onlySyllabus: true }).data?.items;
  const syllabus = items?.[0];
  const mayAdd = course.mayTeach && isOpen(course);
  if (items === undefined || (syllabus === undefined && !mayAdd)) return null;
  return (
    <div className="row">
      {syllabus && (
        <PlaceLink href={places.material(courseId, syllabus.materialId)} look="plain" icon="book">
          {text("course.syllabus")}
        </PlaceLink>
      )}
      {mayAdd && <AddSyllabus courseId={courseId} syllabus={syllabus} />}
    </div>
  );
}

/** A pinned announcement comes before newer ones, as it does in the list. */
function LatestAnnouncement({ course }: { readonly course: Course }) {
  const { courseId } = course;
  const first = usePages("courses.listAnnouncements", { courseId, list: "posted" }).data?.pages[0]?.items[0];
  if (first === undefined) return null;
  return (
    <section className="section" aria-labelledby="announcement">
      <div className="row row-apart">
        <h2 id="announcement">{text("announcements.heading")}</h2>
        <Link to="/courses/$courseId/announcements" params={{ courseId }}>
          {text("course.allAnnouncements")}
        </Link>
      </div>
      <AnnouncementCard key={first.announcementId} course={course} announcement={first} />
    </section>
  );
}
