/** A thread in a list. */
import { Link } from "@tanstack/react-router";
import type { Thread } from "../../client/contract.ts";
import { Badge, relativeText } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import { useCategoryName } from "./discussions/settings.tsx";
import { ThreadStateBadge } from "./thread-state.tsx";
import "./messages.ts";
import "./forum.css";

export interface ThreadRowProps {
  readonly thread: Thread;
  /** Null if the list is about one course. */
  readonly code: string | null;
}

export function ThreadRow({ thread, code }: ThreadRowProps) {
  const { courseId, threadId, replyCount, page, isOwn } = thread;
  const isDiscussion = thread.kind === "discussion";
  const category = useCategoryName(courseId, thread.categoryId);
  const by = { name: thread.asker?.name ?? text("thread.anonymous"), when: relativeText(thread.createdAt) };
  const byline = isDiscussion
    ? text(isOwn ? "forum.youPosted" : "forum.postedBy", by)
    : text(isOwn ? "forum.youAsked" : "forum.by", by);
  const facts = [
    code,
    category,
    thread.isDeleted ? null : byline,
    page === null ? null : text("forum.onPage", { page }),
    thread.isHidden
      ? text("forum.hidden")
      : thread.visibility === "staff" && !thread.isDraft
        ? text("forum.private")
        : null,
    thread.sameCount === 0 ? null : text("forum.sames", { count: thread.sameCount }),
    thread.voteCount === 0 ? null : text("forum.foundHelpful", { count: thread.voteCount }),
    thread.isMerged ? text("forum.merged") : null,
    replyCount === 0 ? null : text(isDiscussion ? "forum.replies" : "forum.answers", { count: replyCount }),
  ].filter((fact) => fact !== null);
  return (
    <li className="thread-row">
      <div className="grow stack-tight">
        <Link
          to="/courses/$courseId/forum/$threadId"
          params={{ courseId, threadId }}
          className="item-title thread-link"
        >
          {thread.isDeleted ? text("forum.deletedThread") : thread.title}
        </Link>
        <p className="faint thread-facts">
          {facts.map((fact) => (
            <span key={fact}>{fact}</span>
          ))}
        </p>
      </div>
      {thread.isPinned && <Badge tone="accent">{text("forum.pinned")}</Badge>}
      <ThreadStateBadge thread={thread} isShort />
    </li>
  );
}
