/** The forum: one list of questions and discussions, latest activity first. */

import { Link, Navigate, useLocation } from "@tanstack/react-router";
import { type ReactNode, useState } from "react";
import { Paged } from "../../app/frame/loaded.tsx";
import type { Course, Thread } from "../../client/contract.ts";
import { usePages, useRead } from "../../client/data.ts";
import { UnsentEntries } from "../../client/offline/outbox/entry-list.tsx";
import { isOpen, useCourse } from "../../shared/course/course-context.ts";
import { IconButton } from "../../ui/button.tsx";
import { EmptyState, PageHead, Skeleton } from "../../ui/elements.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { aboutFrom } from "./about.tsx";
import { CategorySelect, useForumSettings } from "./discussions/settings.tsx";
import { ForumSettingsDialog } from "./discussions/update-forum-settings.tsx";
import { forumPath } from "./post.ts";
import { filters, type Shown, StateFilter } from "./state-filter.tsx";
import { ThreadRow } from "./thread-row.tsx";
import "./messages.ts";
import "./forum.css";

export function CourseForumPage() {
  return <ForumTab course={useCourse()} />;
}

function ForumTab({ course }: { readonly course: Course }) {
  const { courseId, mayTeach } = course;
  const search = useLocation({ select: (location) => location.search as Record<string, unknown> });
  const [shown, setShown] = useState<Shown>("all");
  const [categoryId, setCategoryId] = useState<string>();
  const [isSettingUp, setSettingUp] = useState(false);
  const settings = useForumSettings(courseId);
  const mayAsk = course.myRole === "student" && isOpen(course);
  const closed = useRead("tutor.getTutorStatus", { courseId }, { enabled: mayAsk }).data?.closed;
  const pause = closed?.code === "closed_book" ? closed.message : null;
  // Other pages link here with `?ask=1` and the subject.
  if (mayAsk && search.ask !== undefined) {
    const about = aboutFrom(search);
    return <Navigate to="/courses/$courseId/forum/new" params={{ courseId }} search={about} replace />;
  }
  return (
    <section className="stack" aria-label={text("forum.title")}>
      <div className="row row-apart">
        <div className="row forum-filters">
          <StateFilter shown={shown} onChange={setShown} />
          <CategorySelect
            courseId={courseId}
            value={categoryId}
            onChange={setCategoryId}
            noneLabel={text("forum.allCategories")}
          />
        </div>
        <div className="row">
          <Link
            to="/search"
            search={{ kind: "thread", course: courseId }}
            className="button forum-search"
            data-look="quiet"
            data-size="icon"
            aria-label={text("forum.search")}
            title={text("forum.search")}
          >
            <Icon name="search" />
          </Link>
          {course.mayManage && isOpen(course) && settings.version > 0 && (
            <IconButton icon="settings" label={text("forum.settings")} onPress={() => setSettingUp(true)} />
          )}
          {isOpen(course) && pause === null && (
            <Link
              to="/courses/$courseId/forum/discuss"
              params={{ courseId }}
              className="button"
              data-look={mayAsk ? "plain" : "primary"}
            >
              {text("discussion.start")}
            </Link>
          )}
          {mayAsk && (
            <Link
              to="/courses/$courseId/forum/new"
              params={{ courseId }}
              className="button"
              data-look="primary"
            >
              <Icon name="plus" />
              {text("forum.ask")}
            </Link>
          )}
        </div>
      </div>
      {isSettingUp && (
        <ForumSettingsDialog courseId={courseId} settings={settings} onClose={() => setSettingUp(false)} />
      )}
      {pause !== null && (
        <div className="paused">
          <Notice>
            <p>{pause}</p>
            <p>{text("forum.closedBook")}</p>
          </Notice>
        </div>
      )}
      <UnsentEntries path={forumPath(courseId)} />
      <ThreadList
        courseId={courseId}
        categoryId={categoryId}
        shown={shown}
        empty={
          <EmptyState
            icon="thread"
            title={text("forum.empty")}
            hint={text(mayTeach ? "forum.emptyStaff" : "forum.empty.studentText")}
          />
        }
      />
    </section>
  );
}

/** Questions from all of the person's courses. */
export function ForumPage() {
  const [shown, setShown] = useState<Shown>("all");
  const courses = usePages("courses.listCourses", {});
  const codes = new Map(
    courses.data?.pages.flatMap((page) => page.items).map((course) => [course.courseId, course.code]),
  );
  const isNowhere = courses.data !== undefined && codes.size === 0;
  return (
    <>
      <PageHead title={text("forum.title")} />
      <div className="stack">
        <StateFilter shown={shown} onChange={setShown} />
        <ThreadList
          shown={shown}
          codes={codes}
          empty={
            <EmptyState
              icon="thread"
              title={text(isNowhere ? "forum.empty.nowhere" : "forum.empty.every")}
              hint={text(isNowhere ? "forum.empty.nowhereText" : "forum.empty.everyText")}
            />
          }
        />
      </div>
    </>
  );
}

interface ThreadListProps {
  readonly courseId?: string;
  readonly categoryId?: string | undefined;
  readonly shown: Shown;
  /** The codes of the courses by id, if the list covers several. */
  readonly codes?: ReadonlyMap<string, string>;
  readonly empty: ReactNode;
}

function ThreadList({ courseId, categoryId, shown, codes, empty }: ThreadListProps) {
  const filter = {
    ...(courseId === undefined ? {} : { courseId }),
    ...(categoryId === undefined ? {} : { categoryId }),
    ...filters[shown],
  };
  const hasPins = courseId !== undefined && (shown === "all" || shown === "discussions");
  const pinned = useRead("forum.listThreads", { ...filter, pinned: true }, { enabled: hasPins });
  const list = usePages("forum.listThreads", { ...filter, ...(hasPins && { pinned: false }) });
  // Rows would move under the pointer if the pinned ones came later.
  if (pinned.isLoading) return <Skeleton />;
  return (
    <Paged of={list}>
      {(others: readonly Thread[]) => {
        // A thread with a new reply can be on two pages for a moment.
        const threads = new Map(
          [...(pinned.data?.items ?? []), ...others].map((thread) => [thread.threadId, thread]),
        );
        if (threads.size > 0)
          return (
            <ul className="list" aria-label={text("forum.list")}>
              {[...threads.values()].map((thread) => (
                <ThreadRow key={thread.threadId} thread={thread} code={codes?.get(thread.courseId) ?? null} />
              ))}
            </ul>
          );
        if (shown === "all" && categoryId === undefined) return empty;
        return (
          <EmptyState
            icon="thread"
            title={text(shown === "open" ? "forum.empty.staff" : "forum.empty.filtered")}
            hint={text("forum.empty.filteredText")}
          />
        );
      }}
    </Paged>
  );
}
