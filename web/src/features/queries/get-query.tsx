/** A question or discussion, with one page of its replies. */

import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Link, useLocation, useNavigate, useParams, useSearch } from "@tanstack/react-router";
import { useState } from "react";
import { isNotFound } from "../../client/client.ts";
import type { Course, QueryThread } from "../../client/contract.ts";
import { readQuery, useRead } from "../../client/data.ts";
import { UnsentEntries } from "../../client/offline/outbox/entry-list.tsx";
import { isOpen } from "../../shared/course/course-context.ts";
import { useArrival } from "../../ui/arrival.ts";
import { ErrorNotice } from "../../ui/notice.tsx";
import { Badge, EmptyState, PageHead, Skeleton } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import { SubjectLink } from "./about.tsx";
import { AnswerForm } from "./answer-query.tsx";
import { CourseCrumbs } from "./crumbs.tsx";
import { useCategoryName } from "./forum/settings.tsx";
import { forumPath } from "./post.ts";
import { type Answer, FirstPost, ReplyPost } from "./posts.tsx";
import { MergedNotice, QueryActions } from "./query-actions.tsx";
import { QueryStateBadge } from "./query-state.tsx";
import "./messages.ts";
import "./queries.css";

/** `?page=2` shows that page of replies, and `#answer=ID` the page with that reply. */
export function QueryPage() {
  const { courseId = "", queryId = "" } = useParams({ strict: false });
  const { page } = useSearch({ strict: false });
  const answerId = useLocation({ select: ({ hash }) => /^answer=([\da-f-]{36})/.exec(hash)?.[1] });
  const course = useRead("courses.getCourse", { courseId });
  const input = {
    queryId,
    ...(page === undefined ? {} : { page }),
    ...(answerId === undefined ? {} : { answerId }),
  };
  // What people are writing stays in place while another page loads.
  const thread = useQuery({ ...readQuery("queries.getQuery", input), placeholderData: keepPreviousData });
  const shown = thread.data?.query.queryId === queryId ? thread.data : undefined;
  useArrival(course.data !== undefined && shown !== undefined && !thread.isPlaceholderData);
  const error = course.error ?? thread.error;
  if (course.data !== undefined && shown !== undefined)
    return <Thread key={queryId} course={course.data} thread={shown} />;
  if (isNotFound(error)) return <QueryNotFound courseId={courseId} />;
  if (error === null) return <Skeleton lines={4} />;
  return <ErrorNotice error={error} onRetry={() => void Promise.all([course.refetch(), thread.refetch()])} />;
}

function Thread({ course, thread }: { readonly course: Course; readonly thread: QueryThread }) {
  const navigate = useNavigate();
  const { query, answers, endorsedElsewhere } = thread;
  const { courseId, queryId, isOwn, isMerged, kind } = query;
  const category = useCategoryName(courseId, query.categoryId);
  const [replyTo, setReplyTo] = useState<Answer | null>(null);
  const isDiscussion = kind === "discussion";
  const title = query.isDeleted ? text("forum.deletedThread") : query.title;
  const manner = isDiscussion ? "reply" : course.mayTeach ? "answer" : isOwn ? "followUp" : "classmate";
  const mayWrite = isOpen(course) && (manner === "followUp" || (query.state !== "closed" && !isMerged));
  const post = (answer: Answer) => (
    <li key={answer.answerId} id={`answer=${answer.answerId}`} tabIndex={-1}>
      <ReplyPost
        course={course}
        thread={thread}
        answer={answer}
        onReply={mayWrite ? () => setReplyTo(answer) : null}
      />
    </li>
  );
  function showSent({ page, answers: sent }: QueryThread) {
    setReplyTo(null);
    if (page === thread.page) return;
    const hash = `answer=${sent.findLast((answer) => answer.isOwn)?.answerId}`;
    void navigate({ to: "/courses/$courseId/queries/$queryId", params: { courseId, queryId }, hash });
  }
  return (
    <div className="thread">
      <PageHead
        title={title}
        documentTitle={`${title} · ${course.code}`}
        path={<CourseCrumbs course={course} />}
        // Screen readers announce changes of the status.
        lead={
          <p className="row soft" role="status">
            <QueryStateBadge query={query} />
            {query.isPinned && <Badge tone="accent">{text("forum.pinned")}</Badge>}
            {category !== null && <Badge>{category}</Badge>}
            {!isDiscussion && (
              <Badge>{text(query.visibility === "class" ? "queries.forClass" : "forum.private")}</Badge>
            )}
            {query.sameCount > 0 && <Badge>{text("queries.sames", { count: query.sameCount })}</Badge>}
          </p>
        }
        actions={
          isOpen(course) && !query.isDeleted && <QueryActions thread={thread} mayTeach={course.mayTeach} />
        }
      />
      <div className="stack">
        <SubjectLink query={query} />
        <MergedNotice thread={thread} mayTeach={course.mayTeach} />
        <FirstPost course={course} thread={thread} />
        {endorsedElsewhere.length > 0 && (
          <ol className="stack" aria-label={text("forum.endorsedElsewhere")}>
            {endorsedElsewhere.map(post)}
          </ol>
        )}
        <section className="stack" aria-labelledby="answers">
          <h2 id="answers" tabIndex={-1}>
            {text(isDiscussion ? "forum.repliesTitle" : "query.answersTitle")}
          </h2>
          {answers.length === 0 && (
            <p className="soft">{text(isDiscussion ? "forum.noReplies" : "query.noAnswer")}</p>
          )}
          <Pager thread={thread} label={text("forum.pagesAbove")} />
          {answers.length > 0 && <ol className="stack">{answers.map(post)}</ol>}
          <Pager thread={thread} label={text("forum.pagesBelow")} />
          <UnsentEntries path={forumPath(courseId, queryId)} />
        </section>
        {query.state === "closed" && !query.isDeleted && (
          <p className="soft">{text(isDiscussion ? "forum.closedHint" : "query.closedHint")}</p>
        )}
        {mayWrite && (
          <AnswerForm
            thread={thread}
            manner={manner}
            isStaff={course.mayTeach}
            replyTo={replyTo}
            onCancelReply={() => setReplyTo(null)}
            onSent={showSent}
          />
        )}
      </div>
    </div>
  );
}

function Pager({
  thread: { query, page, pageCount },
  label,
}: {
  readonly thread: QueryThread;
  readonly label: string;
}) {
  if (pageCount === 1) return null;
  const link = (to: number, name: "first" | "previous" | "next" | "last") => (
    <Link
      to="/courses/$courseId/queries/$queryId"
      params={{ courseId: query.courseId, queryId: query.queryId }}
      search={{ page: to }}
      hash="answers"
      className="button"
      data-look="quiet"
    >
      {text(`forum.page.${name}`)}
    </Link>
  );
  return (
    <nav className="row" aria-label={label}>
      {page > 2 && link(1, "first")}
      {page > 1 && link(page - 1, "previous")}
      <span className="soft">{text("forum.pageOf", { page, pageCount })}</span>
      {page < pageCount && link(page + 1, "next")}
      {page < pageCount - 1 && link(pageCount, "last")}
    </nav>
  );
}

function QueryNotFound({ courseId }: { readonly courseId: string }) {
  return (
    <>
      <PageHead title={text("query.notFound")} />
      <EmptyState icon="query" title={text("query.notFoundText")}>
        <Link to="/courses/$courseId/queries" params={{ courseId }} className="button" data-look="plain">
          {text("ask.toQueries")}
        </Link>
      </EmptyState>
    </>
  );
}
