/** The announcements of a course. Instructors also see scheduled and removed ones. */
import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import type { Announcement, Course } from "../../../client/contract.ts";
import { useCommand, usePages, useRead } from "../../../client/data.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { Button } from "../../../ui/button.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { Segments } from "../../../ui/segments.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { AnnouncementCard } from "./announcement-card.tsx";
import { AnnouncementDialog } from "./announcement-dialog.tsx";
import "./announcements.css";
import "../messages.ts";

const lists = ["posted", "scheduled", "removed"] as const;
type List = (typeof lists)[number];

export function AnnouncementsPage() {
  const course = useCourse();
  const [list, setList] = useState<List>("posted");
  const [isPosting, setPosting] = useState(false);
  const mayChange = course.mayTeach && isOpen(course);
  return (
    <section className="section" aria-labelledby="announcements">
      <div className="row row-apart">
        <h2 id="announcements">{text("announcements.heading")}</h2>
        <div className="row">
          <MarkAllRead course={course} />
          {mayChange && (
            <Button icon="plus" onPress={() => setPosting(true)}>
              {text("announcements.post")}
            </Button>
          )}
        </div>
      </div>
      {course.mayTeach && (
        <div>
          <Segments
            label={text("show")}
            options={lists.map((value) => ({ value, label: text(`announcements.list.${value}`) }))}
            value={list}
            onChange={setList}
          />
        </div>
      )}
      <Announcements key={list} course={course} list={list} />
      {mayChange && (
        <AnnouncementDialog
          course={course}
          announcement={null}
          isOpen={isPosting}
          onClose={(isScheduled) => {
            setPosting(false);
            if (isScheduled !== undefined) setList(isScheduled ? "scheduled" : "posted");
          }}
        />
      )}
    </section>
  );
}

function Announcements({ course, list }: { readonly course: Course; readonly list: List }) {
  const found = usePages("courses.listAnnouncements", { courseId: course.courseId, list });
  return (
    <Paged of={found}>
      {(announcements: readonly Announcement[]) =>
        announcements.length === 0 ? (
          <Nothing list={list} mayTeach={course.mayTeach} />
        ) : (
          <ul className="stack plain-list">
            {announcements.map((announcement) => (
              <li key={announcement.announcementId}>
                <AnnouncementCard course={course} announcement={announcement} />
              </li>
            ))}
          </ul>
        )
      }
    </Paged>
  );
}

function Nothing({ list, mayTeach }: { readonly list: List; readonly mayTeach: boolean }) {
  if (list === "scheduled") return <EmptyState icon="clock" title={text("announcements.emptyScheduled")} />;
  if (list === "removed")
    return (
      <EmptyState
        icon="bell"
        title={text("announcements.emptyRemoved")}
        hint={text("announcements.emptyRemovedHint")}
      />
    );
  return (
    <EmptyState
      icon="bell"
      title={text("announcements.empty")}
      hint={text(mayTeach ? "announcements.emptyTeach" : "announcements.emptyStudy")}
    />
  );
}

function MarkAllRead({ course }: { readonly course: Course }) {
  const { courseId } = course;
  const { run, isPending } = useCommand("courses.markAnnouncementsRead");
  const notifications = useCommand("notifications.markNotificationsRead");
  const unread = useRead("courses.countUnreadAnnouncements", { courseId }).data?.items[0]?.unread ?? 0;
  if (unread === 0 || course.myRole === null || !isOpen(course)) return null;
  async function markAll() {
    let count = 0;
    for (let remaining = true; remaining;) {
      const done = await run({ courseId });
      count += done.marked;
      remaining = done.remaining;
    }
    await notifications.run({ courseId, kinds: ["announcement_posted"] });
    toast(text("announcements.marked", { count }));
  }
  return (
    <Button look="quiet" icon="check" isPending={isPending} onPress={() => void markAll().catch(() => {})}>
      {text("markAllRead")}
    </Button>
  );
}
