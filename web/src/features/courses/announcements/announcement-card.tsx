/** An announcement, in the list or on its own page. */

import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { read } from "../../../client/client.ts";
import type { Announcement, Course } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { AssignedTo } from "../../../shared/assign/assigned-to.tsx";
import { AttachmentList } from "../../../shared/attachments/attachment-list.tsx";
import { isOpen } from "../../../shared/course/course-context.ts";
import { useIsLimited } from "../../../shared/course/if-open.tsx";
import { dateTimeIn } from "../../../shared/dates/course-dates.ts";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Button } from "../../../ui/button.tsx";
import { Avatar, Badge, DateTime, dateTimeText } from "../../../ui/elements.tsx";
import type { MenuAction } from "../../../ui/menu.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { useReadOnView } from "./read-on-view.ts";
import "./announcements.css";
import "../messages.ts";

const Menu = lazyPart(async () => (await import("../../../ui/menu.tsx")).Menu);

const AnnouncementDialog = lazyPart(
  async () => (await import("./announcement-dialog.tsx")).AnnouncementDialog,
);
const ReadersDialog = lazyPart(async () => (await import("./announcement-readers.tsx")).ReadersDialog);

export interface AnnouncementCardProps {
  readonly course: Course;
  readonly announcement: Announcement;
  /** True on the announcement's own page. */
  readonly isAlone?: boolean;
}

export function AnnouncementCard({ course, announcement, isAlone = false }: AnnouncementCardProps) {
  const { announcementId, courseId, title, body, postedBy, state, removedAt, isPinned, isUnread } =
    announcement;
  const isLimited = useIsLimited(announcementId);
  const remove = useCommand("courses.removeAnnouncement");
  const update = useCommand("courses.updateAnnouncement");
  const [isEditing, setEditing] = useState(false);
  // The badge stays while people read, although the announcement already counts as read.
  const [isNew] = useState(isUnread);
  const mayRead = isUnread && course.myRole !== null && isOpen(course);
  const viewRef = useReadOnView(mayRead ? { courseId, announcementId } : null);
  const mayChange = course.mayTeach && isOpen(course) && !isLimited;
  const isRemoved = removedAt !== null;
  // The error appears above the text.
  const shown = () => {};

  const takeAway = () =>
    void remove
      .run({ announcementId })
      .then(
        () =>
          toast(
            text("announcements.removed"),
            () => void remove.run({ announcementId, restore: true }).catch(shown),
          ),
        shown,
      );
  const takeBack = () =>
    void remove
      .run({ announcementId, restore: true })
      .then(() => toast(text("announcements.restored")), shown);
  const change = (what: { pinned?: boolean; publishAt?: null }, done?: string) =>
    void update
      .run({ announcementId, version: announcement.version, ...what })
      .then(() => (done === undefined ? undefined : toast(done)), shown);

  const actions: MenuAction[] = isRemoved
    ? []
    : [
        { id: "edit", label: text("announcements.edit"), run: () => setEditing(true) },
        ...(state === "scheduled" && course.state === "published"
          ? [
              {
                id: "now",
                label: text("announcements.postNow"),
                run: () => change({ publishAt: null }, text("announcements.posted")),
              },
            ]
          : []),
        {
          id: "pin",
          label: text(isPinned ? "announcements.unpin" : "announcements.pin"),
          run: () => change({ pinned: !isPinned }),
        },
        { id: "remove", label: text("remove"), isDangerous: true, run: takeAway },
      ];

  return (
    <article
      ref={viewRef}
      className="card announcement stack"
      aria-labelledby={`announcement-${announcementId}`}
      {...(isPinned ? { "data-pinned": "" } : {})}
    >
      <div className="announcement-head">
        <span className="person grow">
          <Avatar name={postedBy.name} />
          <span className="person-lines">
            <span>{postedBy.name}</span>
            <When announcement={announcement} course={course} />
          </span>
        </span>
        <span className="row announcement-marks">
          {(isNew || isUnread) && <Badge tone="accent">{text("announcements.isNew")}</Badge>}
          {isPinned && <Badge>{text("announcements.isPinned")}</Badge>}
          {state === "scheduled" && (
            <Badge tone="warm">
              {text(announcement.needsDate ? "announcements.needsDate" : "announcements.isScheduled")}
            </Badge>
          )}
          {isRemoved && <Badge tone="danger">{text("announcements.isRemoved")}</Badge>}
          {mayChange && actions.length > 0 && (
            <Menu label={text("actionsFor", { name: title })} actions={actions} />
          )}
          {mayChange && isRemoved && (
            <Button isPending={remove.isPending} onPress={takeBack}>
              {text("restore")}
            </Button>
          )}
        </span>
      </div>
      <ErrorNotice error={update.error ?? remove.error} />
      <h3 id={`announcement-${announcementId}`}>
        {isAlone ? (
          title
        ) : (
          <Link
            to="/courses/$courseId/announcements/$announcementId"
            params={{ courseId, announcementId }}
            className="item-title"
          >
            {title}
          </Link>
        )}
      </h3>
      {body !== "" && <Markdown source={body} />}
      <AttachmentList
        items={announcement.files}
        keyOf={({ fileId }) => fileId}
        linkOf={({ fileId }) => read("courses.getAnnouncementFile", { fileId })}
      />
      <AssignedTo courseId={courseId} id={announcementId} />
      <Readers announcement={announcement} />
      {mayChange && (
        <AnnouncementDialog
          course={course}
          announcement={announcement}
          isOpen={isEditing}
          onClose={() => setEditing(false)}
        />
      )}
    </article>
  );
}

function When({ announcement, course }: Pick<AnnouncementCardProps, "announcement" | "course">) {
  const { state, postedAt, editedAt, needsDate } = announcement;
  if (needsDate) return <span className="faint">{text("announcements.needsDateHint")}</span>;
  if (state === "scheduled")
    return (
      <span className="faint">
        {course.state === "draft" && postedAt <= Date.now()
          ? text("announcements.goesOutPublished")
          : text("announcements.goesOut", { when: dateTimeIn(postedAt, course.timeZone) })}
      </span>
    );
  return (
    <span className="faint">
      <DateTime at={postedAt} />
      {editedAt !== null && ` · ${text("announcements.isEdited", { when: dateTimeText(editedAt) })}`}
    </span>
  );
}

/** Shows instructors how many students have read it. */
function Readers({ announcement }: { readonly announcement: Announcement }) {
  const [isShown, setShown] = useState(false);
  const { readers, state } = announcement;
  if (readers === null || state !== "posted") return null;
  return (
    <div className="announcement-read">
      <Button look="quiet" icon="check" onPress={() => setShown(true)}>
        {text("announcements.readBy", { read: readers.read, count: readers.students })}
      </Button>
      {isShown && <ReadersDialog announcement={announcement} onClose={() => setShown(false)} />}
    </div>
  );
}
