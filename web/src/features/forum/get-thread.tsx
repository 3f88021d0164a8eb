/** A question or discussion, with one page of its replies. */

import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Link, useLocation, useNavigate, useParams, useSearch } from "@tanstack/react-router";
import { useState } from "react";
import { isNotFound } from "../../client/client.ts";
import type { Course, ThreadDetail } from "../../client/contract.ts";
import { readQuery, useRead } from "../../client/data.ts";
import { UnsentEntries } from "../../client/offline/outbox/entry-list.tsx";
import { isOpen } from "../../shared/course/course-context.ts";
import { useArrival } from "../../ui/arrival.ts";
import { Badge, EmptyState, PageHead, Skeleton } from "../../ui/elements.tsx";
import { ErrorNotice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { SubjectLink } from "./about.tsx";
import { CourseCrumbs } from "./crumbs.tsx";
import { useCategoryName } from "./discussions/settings.tsx";
import { forumPath } from "./post.ts";
import { FirstPost, type Reply, ReplyPost } from "./posts.tsx";
import { ReplyForm } from "./reply-to-thread.tsx";
import { MergedNotice, ThreadActions } from "./thread-actions.tsx";
import { ThreadStateBadge } from "./thread-state.tsx";
import "./messages.ts";
import "./forum.css";

/** `?page=2` shows that page of replies, and `#reply=ID` the page with that reply. */
export function ThreadPage() {
  const { courseId = "", threadId = "" } = useParams({ strict: false });
  const { page } = useSearch({ strict: false });
  const replyId = useLocation({ select: ({ hash }) => /^reply=([\da-f-]{36})/.exec(hash)?.[1] });
  const course = useRead("courses.getCourse", { courseId });
  const input = {
    threadId,
    ...(page === undefined ? {} : { page }),
    ...(replyId === undefined ? {} : { replyId }),
  };
  // What people are writing stays in place while another page loads.
  const detail = useQuery({ ...readQuery("forum.getThread", input), placeholderData: keepPreviousData });
  const shown = detail.data?.thread.threadId === threadId ? detail.data : undefined;
  useArrival(course.data !== undefined && shown !== undefined && !detail.isPlaceholderData);
  const error = course.error ?? detail.error;
  if (course.data !== undefined && shown !== undefined)
    return <ThreadView key={threadId} course={course.data} detail={shown} />;
  if (isNotFound(error)) return <ThreadNotFound courseId={courseId} />;
  if (error === null) return <Skeleton lines={4} />;
  return <ErrorNotice error={error} onRetry={() => void Promise.all([course.refetch(), detail.refetch()])} />;
}

function ThreadView({ course, detail }: { readonly course: Course; readonly detail: ThreadDetail }) {
  const navigate = useNavigate();
  const { thread, replies, endorsedElsewhere } = detail;
  const { courseId, threadId, isOwn, isMerged, kind } = thread;
  const category = useCategoryName(courseId, thread.categoryId);
  const [replyTo, setReplyTo] = useState<Reply | null>(null);
  const isDiscussion = kind === "discussion";
  const title = thread.isDeleted ? text("forum.deletedThread") : thread.title;
  const manner = isDiscussion ? "reply" : course.mayTeach ? "answer" : isOwn ? "followUp" : "classmate";
  const mayWrite = isOpen(course) && (manner === "followUp" || (thread.state !== "closed" && !isMerged));
  const post = (reply: Reply) => (
    <li key={reply.replyId} id={`reply=${reply.replyId}`} tabIndex={-1}>
      <ReplyPost
        course={course}
        detail={detail}
        reply={reply}
        onReply={mayWrite ? () => setReplyTo(reply) : null}
      />
    </li>
  );
  function showSent({ page, replies: sent }: ThreadDetail) {
    setReplyTo(null);
    if (page === detail.page) return;
    const hash = `reply=${sent.findLast((reply) => reply.isOwn)?.replyId}`;
    void navigate({ to: "/courses/$courseId/forum/$threadId", params: { courseId, threadId }, hash });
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
            <ThreadStateBadge thread={thread} />
            {thread.isPinned && <Badge tone="accent">{text("forum.pinned")}</Badge>}
            {category !== null && <Badge>{category}</Badge>}
            {!isDiscussion && (
              <Badge>{text(thread.visibility === "class" ? "forum.forClass" : "forum.private")}</Badge>
            )}
            {thread.sameCount > 0 && <Badge>{text("forum.sames", { count: thread.sameCount })}</Badge>}
          </p>
        }
        actions={
          isOpen(course) && !thread.isDeleted && <ThreadActions detail={detail} mayTeach={course.mayTeach} />
        }
      />
      <div className="stack">
        <SubjectLink thread={thread} />
        <MergedNotice detail={detail} mayTeach={course.mayTeach} />
        <FirstPost course={course} detail={detail} />
        {endorsedElsewhere.length > 0 && (
          <ol className="stack" aria-label={text("forum.endorsedElsewhere")}>
            {endorsedElsewhere.map(post)}
          </ol>
        )}
        <section className="stack" aria-labelledby="replies">
          <h2 id="replies" tabIndex={-1}>
            {text(isDiscussion ? "forum.repliesTitle" : "thread.answersTitle")}
          </h2>
          {replies.length === 0 && (
            <p className="soft">{text(isDiscussion ? "forum.noReplies" : "thread.noAnswer")}</p>
          )}
          <Pager detail={detail} label={text("forum.pagesAbove")} />
          {replies.length > 0 && <ol className="stack">{replies.map(post)}</ol>}
          <Pager detail={detail} label={text("forum.pagesBelow")} />
          <UnsentEntries path={forumPath(courseId, threadId)} />
        </section>
        {thread.state === "closed" && !thread.isDeleted && (
          <p className="soft">{text(isDiscussion ? "forum.closedHint" : "thread.closedHint")}</p>
        )}
        {mayWrite && (
          <ReplyForm
            detail={detail}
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
  detail: { thread, page, pageCount },
  label,
}: {
  readonly detail: ThreadDetail;
  readonly label: string;
}) {
  if (pageCount === 1) return null;
  const link = (to: number, name: "first" | "previous" | "next" | "last") => (
    <Link
      to="/courses/$courseId/forum/$threadId"
      params={{ courseId: thread.courseId, threadId: thread.threadId }}
      search={{ page: to }}
      hash="replies"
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

function ThreadNotFound({ courseId }: { readonly courseId: string }) {
  return (
    <>
      <PageHead title={text("thread.notFound")} />
      <EmptyState icon="thread" title={text("thread.notFoundText")}>
        <Link to="/courses/$courseId/forum" params={{ courseId }} className="button" data-look="plain">
          {text("ask.toForum")}
        </Link>
      </EmptyState>
    </>
  );
}
