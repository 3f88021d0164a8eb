/** The questions about one material, next to it in the reader. Students read the answers and ask without leaving the page. */
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded, Paged } from "../../app/frame/loaded.tsx";
import type { Course, Query } from "../../client/contract.ts";
import { usePages, useRead } from "../../client/data.ts";
import { Markdown } from "../../shared/markdown/markdown.tsx";
import { Button } from "../../ui/button.tsx";
import { text } from "../../ui/text.ts";
import type { QuerySubject } from "./about.tsx";
import { AskForm } from "./create-query.tsx";
import { QueryStateBadge } from "./query-state.tsx";
import "./messages.ts";
import "./queries.css";

interface MaterialQueriesProps {
  readonly course: Course;
  readonly about: QuerySubject & { readonly materialId: string };
  readonly mayAsk: boolean;
}

export function MaterialQueries({ course, about, mayAsk }: MaterialQueriesProps) {
  const [isAsking, setAsking] = useState(false);
  const list = usePages("queries.getQueries", { courseId: course.courseId, materialId: about.materialId });
  const stopAsking = () => setAsking(false);
  if (isAsking) return <AskForm course={course} subject={about} onAsked={stopAsking} onLeave={stopAsking} />;
  return (
    <div className="stack">
      {mayAsk && (
        <Button look="primary" icon="plus" onPress={() => setAsking(true)}>
          {text("queries.askHere")}
        </Button>
      )}
      <Paged of={list}>
        {(queries: readonly Query[]) =>
          queries.length === 0 ? (
            <p className="soft">{text("queries.empty.material")}</p>
          ) : (
            <ul className="material-queries" aria-label={text("queries.list")}>
              {queries.map((query) => (
                <Entry key={query.queryId} query={query} />
              ))}
            </ul>
          )
        }
      </Paged>
    </div>
  );
}

function Entry({ query }: { readonly query: Query }) {
  const [isOpen, setOpen] = useState(false);
  const { courseId, queryId, page } = query;
  const thread = useRead("queries.getQuery", { queryId }, { enabled: isOpen });
  return (
    <li>
      <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>
          <span className="item-title">{query.title}</span> <QueryStateBadge query={query} isShort />{" "}
          {page !== null && <span className="faint">{text("queries.onPage", { page })}</span>}
        </summary>
        {isOpen && (
          <div className="stack-tight">
            <Markdown source={query.body} />
            <Loaded of={thread} lines={2}>
              {({ answers }) =>
                answers
                  .filter(({ isHidden }) => !isHidden)
                  .map(({ answerId, author, authorRole, body }) => (
                    <div key={answerId} className="material-answer">
                      <p className="faint">
                        <bdi>{author?.name ?? text("query.anonymous")}</bdi> ·{" "}
                        {text(`query.by.${authorRole}`)}
                      </p>
                      <Markdown source={body} />
                    </div>
                  ))
              }
            </Loaded>
            <Link to="/courses/$courseId/queries/$queryId" params={{ courseId, queryId }}>
              {text("queries.open")}
            </Link>
          </div>
        )}
      </details>
    </li>
  );
}
