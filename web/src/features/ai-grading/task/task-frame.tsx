/** The head and the tabs around the pages of a task. */
import { Link, useParams } from "@tanstack/react-router";
import type { ReactNode } from "react";
import { useRead } from "../../../client/data.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Breadcrumbs } from "../../../ui/breadcrumbs.tsx";
import { EmptyState, PageHead, Skeleton } from "../../../ui/elements.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import type { Task } from "./task.ts";
import "../messages.ts";
import "../../../shared/grading/grading.css";
import "../ai-grading.css";

const tabs = [
  ["grades", "/courses/$courseId/ai-grading/$taskId"],
  ["mistakes", "/courses/$courseId/ai-grading/$taskId/mistakes"],
  ["similarity", "/courses/$courseId/ai-grading/$taskId/similarity"],
] as const;

export function TaskFrame({ children }: { readonly children: (task: Task) => ReactNode }) {
  const { courseId = "", taskId = "" } = useParams({ strict: false });
  const { data: task, error, refetch } = useRead("ai-grading.getTask", { taskId });
  return (
    <>
      <PageHead
        title={text("ai.title")}
        documentTitle={`${text("ai.title")} · ${task?.title ?? "…"}`}
        lead={<p className="soft">{text("ai.lead")}</p>}
        path={
          <Breadcrumbs>
            {task === undefined ? "…" : <PlaceLink href={task.path}>{task.title}</PlaceLink>}
          </Breadcrumbs>
        }
      />
      <div className="stack">
        <nav className="tabs" aria-label={text("ai.title")}>
          {tabs.map(([name, to]) => (
            <Link
              key={name}
              className="tab"
              to={to}
              params={{ courseId, taskId }}
              activeOptions={{ exact: true }}
            >
              {text(`ai.tab.${name}`)}
            </Link>
          ))}
        </nav>
        <ErrorNotice error={error} onRetry={() => void refetch()} />
        {task === undefined && error === null && <Skeleton lines={5} />}
        {task?.answers.length === 0 ? (
          <EmptyState icon="grade" title={text("ai.empty")} hint={text("ai.emptyHint")} />
        ) : (
          task && children(task)
        )}
      </div>
    </>
  );
}
