/** The posts of a thread: its first one, and the replies. */
import { Link } from "@tanstack/react-router";
import { type ReactNode, useState } from "react";
import type { Course, QueryThread } from "../../client/contract.ts";
import { useCommand } from "../../client/data.ts";
import { AssignToField, assignToIn } from "../../shared/assign/assign-to.tsx";
import { AssignedTo } from "../../shared/assign/assigned-to.tsx";
import { isOpen } from "../../shared/course/course-context.ts";
import { Markdown } from "../../shared/markdown/markdown.tsx";
import { Button } from "../../ui/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Avatar, Badge, DateTime } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import { QueryFiles } from "./attachments.tsx";
import { OwnPostMenu } from "./delete-post.tsx";
import { EditText } from "./edit-text.tsx";
import { Poll } from "./forum/vote-in-poll.tsx";
import { Revisions } from "./list-revisions.tsx";
import { ModerationMenu, VoteButton, withToast } from "./post-actions.tsx";
import "./messages.ts";
import "./queries.css";

export type Answer = QueryThread["answers"][number];

interface ThreadProps {
  readonly course: Course;
  readonly thread: QueryThread;
}

export function FirstPost({ course, thread }: ThreadProps) {
  const [isEditing, setEditing] = useState(false);
  const { run } = useCommand("queries.editQuery");
  const { query, attachments, poll } = thread;
  const { queryId, version, isOwn } = query;
  const isDiscussion = query.kind === "discussion";
  const mayEdit = isOwn && !query.isHidden && (isDiscussion || (query.answerCount === 0 && !query.isMerged));
  if (query.isDeleted) return <p className="post faint">{text("forum.deletedThreadText")}</p>;
  if (isEditing)
    return (
      <EditText
        id={queryId}
        version={version}
        title={query.title}
        body={query.body}
        onSave={(changed, key, fields) => run({ queryId, ...changed, ...assignToIn(fields) }, key)}
        onClose={() => setEditing(false)}
      >
        {isDiscussion && query.assignmentId === null && (
          <AssignToField courseId={course.courseId} activityId={queryId} />
        )}
      </EditText>
    );
  return (
    <Post
      post={{ ...query, author: query.asker }}
      look="question"
      notes={query.isByStaff ? [text("query.by.staff")] : []}
      menu={
        isOwn && isOpen(course) && !query.isHidden ? (
          <OwnPostMenu query={query} answerId={null} />
        ) : (
          <ModerationMenu course={course} kind="query" id={queryId} post={query} />
        )
      }
    >
      <Markdown source={query.body} />
      {isDiscussion && <AssignedTo courseId={course.courseId} id={query.assignmentId ?? queryId} />}
      {poll !== null && (
        <Poll queryId={queryId} poll={poll} isClosed={query.state === "closed" || !isOpen(course)} />
      )}
      <QueryFiles attachments={attachments} />
      <div className="row post-actions">
        {isDiscussion && <VoteButton address={{ queryId }} post={query} isReadOnly={!isOpen(course)} />}
        {mayEdit && isOpen(course) && (
          <Button look="quiet" onPress={() => setEditing(true)}>
            {text("edit")}
          </Button>
        )}
        {query.editedAt !== null && (isOwn || course.mayTeach) && (
          <Revisions thread={thread} answerId={null} />
        )}
      </div>
    </Post>
  );
}

interface ReplyPostProps extends ThreadProps {
  readonly answer: Answer;
  /** Null if the person can't write here. */
  readonly onReply: (() => void) | null;
}

export function ReplyPost({ course, thread, answer, onReply }: ReplyPostProps) {
  const [isEditing, setEditing] = useState(false);
  const edit = useCommand("queries.editAnswer");
  const endorse = useCommand("queries.endorseAnswer");
  const { courseId, queryId, kind, state } = thread.query;
  const { answerId, version, authorRole, endorsedBy, replyTo, isOwn, isHidden, isShared } = answer;
  if (isHidden && answer.body === "") return <p className="post faint">{text("forum.hiddenReply")}</p>;
  if (isEditing)
    return (
      <EditText
        id={answerId}
        version={version}
        body={answer.body}
        onSave={(changed, key) => edit.run({ answerId, ...changed }, key)}
        onClose={() => setEditing(false)}
      />
    );
  const isActive = isOpen(course) && !isHidden && !isShared;
  const isInQuestion = kind === "question";
  return (
    <Post
      post={answer}
      look={endorsedBy !== null ? "endorsed" : authorRole === "staff" ? "answer" : "question"}
      notes={[
        ...(isInQuestion || authorRole === "staff" ? [text(`query.by.${authorRole}`)] : []),
        ...(isShared ? [text("query.shared")] : []),
      ]}
      menu={
        isOwn && isActive ? (
          <OwnPostMenu query={thread.query} answerId={answerId} />
        ) : (
          !isShared && <ModerationMenu course={course} kind="answer" id={answerId} post={answer} />
        )
      }
    >
      {endorsedBy !== null && (
        <p className="post-endorsed">
          <Icon name="check" />
          {text("query.endorsedBy", { name: endorsedBy.name })}
        </p>
      )}
      {replyTo !== null && (
        <Link
          to="/courses/$courseId/queries/$queryId"
          params={{ courseId, queryId }}
          hash={`answer=${replyTo.answerId}`}
          className="post-quote"
        >
          <bdi>{replyTo.author?.name ?? text("query.anonymous")}</bdi>: <bdi>{replyTo.excerpt}</bdi>
        </Link>
      )}
      <Markdown source={answer.body} />
      <QueryFiles attachments={answer.attachments} />
      <div className="row post-actions">
        <VoteButton address={{ queryId, answerId }} post={answer} isReadOnly={!isActive} />
        {isActive && !isOwn && onReply !== null && (
          <Button look="quiet" onPress={onReply}>
            {text("forum.reply")}
          </Button>
        )}
        {isActive && isOwn && state !== "closed" && (
          <Button look="quiet" onPress={() => setEditing(true)}>
            {text("edit")}
          </Button>
        )}
        {answer.editedAt !== null && (isOwn || course.mayTeach) && (
          <Revisions thread={thread} answerId={answerId} />
        )}
        {isActive && course.mayTeach && isInQuestion && answer.kind === "answer" && (
          <Button
            look="quiet"
            isPending={endorse.isPending}
            onPress={() => withToast(endorse.run({ answerId, endorsed: endorsedBy === null }))}
          >
            {text(endorsedBy === null ? "query.endorse" : "query.unendorse")}
          </Button>
        )}
      </div>
    </Post>
  );
}

interface PostProps {
  readonly post: Pick<Answer, "author" | "anonymous" | "createdAt" | "editedAt" | "isHidden">;
  readonly look: "question" | "answer" | "endorsed";
  /** Short facts about the author or the text. */
  readonly notes: readonly string[];
  readonly menu: ReactNode;
  readonly children: ReactNode;
}

function Post({ post, look, notes, menu, children }: PostProps) {
  const facts = [
    ...notes,
    ...(post.anonymous && post.author !== null ? [text("query.anonymousToClass")] : []),
    ...(post.editedAt === null ? [] : [text("query.edited")]),
  ];
  return (
    <article className="post" data-kind={look}>
      <header className="post-head">
        <Avatar name={post.author?.name ?? "?"} />
        <span className="post-lines grow">
          <span className="item-title">{post.author?.name ?? text("query.anonymous")}</span>
          <span className="faint query-facts">
            <span>
              <DateTime at={post.createdAt} />
            </span>
            {facts.map((fact) => (
              <span key={fact}>{fact}</span>
            ))}
          </span>
        </span>
        {menu}
      </header>
      {post.isHidden && (
        <p className="post-hidden">
          <Badge tone="danger">{text("forum.hidden")}</Badge>
        </p>
      )}
      {children}
    </article>
  );
}
