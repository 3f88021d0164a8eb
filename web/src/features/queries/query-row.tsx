/** A thread in a list. */
import { Link } from "@tanstack/react-router";
import type { Query } from "../../client/contract.ts";
import { Badge, relativeText } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import { useCategoryName } from "./forum/settings.tsx";
import { QueryStateBadge } from "./query-state.tsx";
import "./messages.ts";
import "./queries.css";

export interface QueryRowProps {
  readonly query: Query;
  /** Null if the list is about one course. */
  readonly code: string | null;
}

export function QueryRow({ query, code }: QueryRowProps) {
  const { courseId, queryId, answerCount, page, isOwn } = query;
  const isDiscussion = query.kind === "discussion";
  const category = useCategoryName(courseId, query.categoryId);
  const by = { name: query.asker?.name ?? text("query.anonymous"), when: relativeText(query.createdAt) };
  const byline = isDiscussion
    ? text(isOwn ? "forum.youPosted" : "forum.postedBy", by)
    : text(isOwn ? "queries.youAsked" : "queries.by", by);
  const facts = [
    code,
    category,
    query.isDeleted ? null : byline,
    page === null ? null : text("queries.onPage", { page }),
    query.isHidden ? text("forum.hidden") : query.visibility === "staff" ? text("forum.private") : null,
    query.sameCount === 0 ? null : text("queries.sames", { count: query.sameCount }),
    query.voteCount === 0 ? null : text("forum.foundHelpful", { count: query.voteCount }),
    query.isMerged ? text("queries.merged") : null,
    answerCount === 0
      ? null
      : text(isDiscussion ? "forum.replies" : "queries.answers", { count: answerCount }),
  ].filter((fact) => fact !== null);
  return (
    <li className="query-row">
      <div className="grow stack-tight">
        <Link
          to="/courses/$courseId/queries/$queryId"
          params={{ courseId, queryId }}
          className="item-title query-link"
        >
          {query.isDeleted ? text("forum.deletedThread") : query.title}
        </Link>
        <p className="faint query-facts">
          {facts.map((fact) => (
            <span key={fact}>{fact}</span>
          ))}
        </p>
      </div>
      {query.isPinned && <Badge tone="accent">{text("forum.pinned")}</Badge>}
      <QueryStateBadge query={query} isShort />
    </li>
  );
}
