/** The announcement's own page, for links from search, notifications, emails and the calendar. */
import { Link, useParams } from "@tanstack/react-router";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { isNotFound } from "../../../client/client.ts";
import { useRead } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { EmptyState } from "../../../ui/elements.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { text } from "../../../ui/text.ts";
import { AnnouncementCard } from "./announcement-card.tsx";
import "../messages.ts";

export function AnnouncementPage() {
  const course = useCourse();
  const { announcementId = "" } = useParams({ strict: false });
  const announcement = useRead("courses.getAnnouncement", { announcementId });
  const { error } = announcement;
  const isGone = isNotFound(error);
  return (
    <section className="section" aria-labelledby="announcements">
      <div className="row row-apart">
        <h2 id="announcements">{text("announcements.heading")}</h2>
        <Link
          to="/courses/$courseId/announcements"
          params={{ courseId: course.courseId }}
          className="button"
          data-look="quiet"
        >
          <Icon name="back" />
          {text("announcements.all")}
        </Link>
      </div>
      {isGone ? (
        <EmptyState
          icon="bell"
          title={text("announcements.notFound")}
          hint={text("announcements.notFoundHint")}
        />
      ) : (
        <Loaded of={announcement}>
          {(data) => <AnnouncementCard course={course} announcement={data} isAlone />}
        </Loaded>
      )}
    </section>
  );
}
