/** The forum: one list of questions and discussions, latest activity first. */

import { Link, Navigate, useLocation } from "@tanstack/react-router";
import { type ReactNode, useState } from "react";
import { Paged } from "../../app/frame/loaded.tsx";
import type { Course, Query } from "../../client/contract.ts";
import { usePages, useRead } from "../../client/data.ts";
import { UnsentEntries } from "../../client/offline/outbox/entry-list.tsx";
import { isOpen, useCourse } from "../../shared/course/course-context.ts";
import { IconButton } from "../../ui/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Notice } from "../../ui/notice.tsx";
import { EmptyState, PageHead, Skeleton } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import { aboutFrom } from "./about.tsx";
import { CategorySelect, useForumSettings } from "./forum/settings.tsx";
import { ForumSettingsDialog } from "./forum/update-forum-settings.tsx";
import { forumPath } from "./post.ts";
import { QueryRow } from "./query-row.tsx";
import { filters, type Shown, StateFilter } from "./state-filter.tsx";
import "./messages.ts";
import "./queries.css";

export function CourseQueriesPage() {
  return <QueriesTab course={useCourse()} />;
}

function QueriesTab({ course }: { readonly course: Course }) {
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
    return <Navigate to="/courses/$courseId/queries/new" params={{ courseId }} search={about} replace />;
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
            search={{ kind: "query", course: courseId }}
            className="button forum-search"
            data-look="quiet"
            data-size="icon"
            aria-label={text("queries.search")}
            title={text("queries.search")}
          >
            <Icon name="search" />
          </Link>
          {course.mayManage && isOpen(course) && settings.version > 0 && (
            <IconButton icon="settings" label={text("forum.settings")} onPress={() => setSettingUp(true)} />
          )}
          {isOpen(course) && pause === null && (
            <Link
              to="/courses/$courseId/queries/discuss"
              params={{ courseId }}
              className="button"
              data-look={mayAsk ? "plain" : "primary"}
            >
              {text("discussion.start")}
            </Link>
          )}
          {mayAsk && (
            <Link
              to="/courses/$courseId/queries/new"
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
        <Notice>
          <p>{pause}</p>
          <p>{text("forum.closedBook")}</p>
        </Notice>
      )}
      <UnsentEntries path={forumPath(courseId)} />
      <QueryList
        courseId={courseId}
        categoryId={categoryId}
        shown={shown}
        empty={
          <EmptyState
            icon="query"
            title={text("forum.empty")}
            hint={text(mayTeach ? "forum.emptyStaff" : "queries.empty.studentText")}
          />
        }
      />
    </section>
  );
}

/** Questions from all of the person's courses. */
export function QueriesPage() {
  const [shown, setShown] = useState<Shown>("all");
  const courses = usePages("courses.listCourses", {});
  const codes = new Map(
    courses.data?.pages.flatMap((page) => page.items).map((course) => [course.courseId, course.code]),
  );
  const isNowhere = courses.data !== undefined && codes.size === 0;
  return (
    <>
      <PageHead title={text("queries.title")} />
      <div className="stack">
        <StateFilter shown={shown} onChange={setShown} />
        <QueryList
          shown={shown}
          codes={codes}
          empty={
            <EmptyState
              icon="query"
              title={text(isNowhere ? "queries.empty.nowhere" : "queries.empty.every")}
              hint={text(isNowhere ? "queries.empty.nowhereText" : "queries.empty.everyText")}
            />
          }
        />
      </div>
    </>
  );
}

interface QueryListProps {
  readonly courseId?: string;
  readonly categoryId?: string | undefined;
  readonly shown: Shown;
  /** The codes of the courses by id, if the list covers several. */
  readonly codes?: ReadonlyMap<string, string>;
  readonly empty: ReactNode;
}

function QueryList({ courseId, categoryId, shown, codes, empty }: QueryListProps) {
  const filter = {
    ...(courseId === undefined ? {} : { courseId }),
    ...(categoryId === undefined ? {} : { categoryId }),
    ...filters[shown],
  };
  const hasPins = courseId !== undefined && (shown === "all" || shown === "discussions");
  const pinned = useRead("queries.getQueries", { ...filter, pinned: true }, { enabled: hasPins });
  const list = usePages("queries.getQueries", { ...filter, ...(hasPins && { pinned: false }) });
  // Rows would move under the pointer if the pinned ones came later.
  if (pinned.isLoading) return <Skeleton />;
  return (
    <Paged of={list}>
      {(others: readonly Query[]) => {
        // A thread with a new reply can be on two pages for a moment.
        const queries = new Map(
          [...(pinned.data?.items ?? []), ...others].map((query) => [query.queryId, query]),
        );
        if (queries.size > 0)
          return (
            <ul className="list" aria-label={text("queries.list")}>
              {[...queries.values()].map((query) => (
                <QueryRow key={query.queryId} query={query} code={codes?.get(query.courseId) ?? null} />
              ))}
            </ul>
          );
        if (shown === "all" && categoryId === undefined) return empty;
        return (
          <EmptyState
            icon="query"
            title={text(shown === "open" ? "queries.empty.staff" : "queries.empty.filtered")}
            hint={text("queries.empty.filteredText")}
          />
        );
      }}
    </Paged>
  );
}
