/** The questions about one material, next to it in the reader. Students read the answers and ask without leaving the page. */
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded, Paged } from "../../app/frame/loaded.tsx";
import type { Course, Thread } from "../../client/contract.ts";
import { usePages, useRead } from "../../client/data.ts";
import { Markdown } from "../../shared/markdown/markdown.tsx";
import { Button } from "../../ui/button.tsx";
import { text } from "../../ui/text.ts";
import type { ThreadSubject } from "./about.tsx";
import { AskForm } from "./create-thread.tsx";
import { ThreadStateBadge } from "./thread-state.tsx";
import "./messages.ts";
import "./forum.css";

interface MaterialThreadsProps {
  readonly course: Course;
  readonly about: ThreadSubject & { readonly materialId: string };
  readonly mayAsk: boolean;
}

export function MaterialThreads({ course, about, mayAsk }: MaterialThreadsProps) {
  const [isAsking, setAsking] = useState(false);
  const list = usePages("forum.listThreads", { courseId: course.courseId, materialId: about.materialId });
  const stopAsking = () => setAsking(false);
  if (isAsking) return <AskForm course={course} subject={about} onAsked={stopAsking} onLeave={stopAsking} />;
  return (
    <div className="stack">
      {mayAsk && (
        <Button look="primary" icon="plus" onPress={() => setAsking(true)}>
          {text("forum.askHere")}
        </Button>
      )}
      <Paged of={list}>
        {(threads: readonly Thread[]) =>
          threads.length === 0 ? (
            <p className="soft">{text("forum.empty.material")}</p>
          ) : (
            <ul className="material-threads" aria-label={text("forum.list")}>
              {threads.map((thread) => (
                <Entry key={thread.threadId} thread={thread} />
              ))}
            </ul>
          )
        }
      </Paged>
    </div>
  );
}

function Entry({ thread }: { readonly thread: Thread }) {
  const [isOpen, setOpen] = useState(false);
  const { courseId, threadId, page } = thread;
  const detail = useRead("forum.getThread", { threadId }, { enabled: isOpen });
  return (
    <li>
      <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>
          <span className="item-title">{thread.title}</span> <ThreadStateBadge thread={thread} isShort />{" "}
          {page !== null && <span className="faint">{text("forum.onPage", { page })}</span>}
        </summary>
        {isOpen && (
          <div className="stack-tight">
            <Markdown source={thread.body} />
            <Loaded of={detail} lines={2}>
              {({ replies }) =>
                replies
                  .filter(({ isHidden }) => !isHidden)
                  .map(({ replyId, author, authorRole, body }) => (
                    <div key={replyId} className="material-answer">
                      <p className="faint">
                        <bdi>{author?.name ?? text("thread.anonymous")}</bdi> ·{" "}
                        {text(`thread.by.${authorRole}`)}
                      </p>
                      <Markdown source={body} />
                    </div>
                  ))
              }
            </Loaded>
            <Link to="/courses/$courseId/forum/$threadId" params={{ courseId, threadId }}>
              {text("forum.open")}
            </Link>
          </div>
        )}
      </details>
    </li>
  );
}
