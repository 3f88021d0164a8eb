/** The posts of a thread: its first one, and the replies. */
import { Link } from "@tanstack/react-router";
import { type ReactNode, useState } from "react";
import type { Course, ThreadDetail } from "../../client/contract.ts";
import { useCommand } from "../../client/data.ts";
import { AssignToField } from "../../shared/assign/assign-to.tsx";
import { AssignedTo } from "../../shared/assign/assigned-to.tsx";
import { isOpen } from "../../shared/course/course-context.ts";
import { Markdown } from "../../shared/markdown/markdown.tsx";
import { Button } from "../../ui/button.tsx";
import { Avatar, Badge, DateTime } from "../../ui/elements.tsx";
import { Icon } from "../../ui/icon.tsx";
import { text } from "../../ui/text.ts";
import { ThreadFiles } from "./attachments.tsx";
import { OwnPostMenu } from "./delete-post.tsx";
import { Poll } from "./discussions/vote-in-poll.tsx";
import { EditText, editForm } from "./edit-text.tsx";
import { Revisions } from "./list-revisions.tsx";
import { ModerationMenu, VoteButton, withToast } from "./post-actions.tsx";
import "./messages.ts";
import "./forum.css";

export type Reply = ThreadDetail["replies"][number];

interface ThreadViewProps {
  readonly course: Course;
  readonly detail: ThreadDetail;
}

export function FirstPost({ course, detail }: ThreadViewProps) {
  const [isEditing, setEditing] = useState(false);
  const { run } = useCommand("forum.editThread");
  const { thread, attachments, poll } = detail;
  const { threadId, version, isOwn } = thread;
  const isDiscussion = thread.kind === "discussion";
  const mayEdit =
    isOwn && !thread.isHidden && (isDiscussion || (thread.replyCount === 0 && !thread.isMerged));
  if (thread.isDeleted) return <p className="post faint">{text("forum.deletedThreadText")}</p>;
  if (isEditing)
    return (
      <EditText
        id={threadId}
        version={version}
        title={thread.title}
        body={thread.body}
        onSave={(changed, key) => run({ threadId, ...changed }, key)}
        onClose={() => setEditing(false)}
      >
        {isDiscussion && thread.assignmentId === null && (
          <AssignToField {...editForm.field("assignTo")} courseId={course.courseId} activityId={threadId} />
        )}
      </EditText>
    );
  return (
    <Post
      post={{ ...thread, author: thread.asker }}
      look="question"
      notes={thread.isByStaff ? [text("thread.by.staff")] : []}
      menu={
        isOwn && isOpen(course) && !thread.isHidden ? (
          <OwnPostMenu thread={thread} replyId={null} />
        ) : (
          <ModerationMenu course={course} kind="thread" id={threadId} post={thread} />
        )
      }
    >
      <Markdown source={thread.body} />
      {isDiscussion && <AssignedTo courseId={course.courseId} id={thread.assignmentId ?? threadId} />}
      {poll !== null && (
        <Poll threadId={threadId} poll={poll} isClosed={thread.state === "closed" || !isOpen(course)} />
      )}
      <ThreadFiles attachments={attachments} />
      <div className="row post-actions">
        {isDiscussion && <VoteButton address={{ threadId }} post={thread} isReadOnly={!isOpen(course)} />}
        {mayEdit && isOpen(course) && (
          <Button look="quiet" onPress={() => setEditing(true)}>
            {text("edit")}
          </Button>
        )}
        {thread.editedAt !== null && (isOwn || course.mayTeach) && (
          <Revisions detail={detail} replyId={null} />
        )}
      </div>
    </Post>
  );
}

interface ReplyPostProps extends ThreadViewProps {
  readonly reply: Reply;
  /** Null if the person can't write here. */
  readonly onReply: (() => void) | null;
}

export function ReplyPost({ course, detail, reply, onReply }: ReplyPostProps) {
  const [isEditing, setEditing] = useState(false);
  const edit = useCommand("forum.editReply");
  const endorse = useCommand("forum.endorseReply");
  const { courseId, threadId, kind, state } = detail.thread;
  const { replyId, version, authorRole, endorsedBy, replyTo, isOwn, isHidden, isShared } = reply;
  if (isHidden && reply.body === "") return <p className="post faint">{text("forum.hiddenReply")}</p>;
  if (isEditing)
    return (
      <EditText
        id={replyId}
        version={version}
        body={reply.body}
        onSave={(changed, key) => edit.run({ replyId, ...changed }, key)}
        onClose={() => setEditing(false)}
      />
    );
  const isActive = isOpen(course) && !isHidden && !isShared;
  const isInQuestion = kind === "question";
  return (
    <Post
      post={reply}
      look={endorsedBy !== null ? "endorsed" : authorRole === "staff" ? "answer" : "question"}
      notes={[
        ...(isInQuestion || authorRole === "staff" ? [text(`thread.by.${authorRole}`)] : []),
        ...(isShared ? [text("thread.shared")] : []),
      ]}
      menu={
        isOwn && isActive ? (
          <OwnPostMenu thread={detail.thread} replyId={replyId} />
        ) : (
          !isShared && <ModerationMenu course={course} kind="reply" id={replyId} post={reply} />
        )
      }
    >
      {endorsedBy !== null && (
        <p className="post-endorsed">
          <Icon name="check" />
          {text("thread.endorsedBy", { name: endorsedBy.name })}
        </p>
      )}
      {replyTo !== null && (
        <Link
          to="/courses/$courseId/forum/$threadId"
          params={{ courseId, threadId }}
          hash={`reply=${replyTo.replyId}`}
          className="post-quote"
        >
          <bdi>{replyTo.author?.name ?? text("thread.anonymous")}</bdi>: <bdi>{replyTo.excerpt}</bdi>
        </Link>
      )}
      <Markdown source={reply.body} />
      <ThreadFiles attachments={reply.attachments} />
      <div className="row post-actions">
        <VoteButton address={{ threadId, replyId }} post={reply} isReadOnly={!isActive} />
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
        {reply.editedAt !== null && (isOwn || course.mayTeach) && (
          <Revisions detail={detail} replyId={replyId} />
        )}
        {isActive && course.mayTeach && isInQuestion && reply.kind === "answer" && (
          <Button
            look="quiet"
            isPending={endorse.isPending}
            onPress={() => withToast(endorse.run({ replyId, endorsed: endorsedBy === null }))}
          >
            {text(endorsedBy === null ? "thread.endorse" : "thread.unendorse")}
          </Button>
        )}
      </div>
    </Post>
  );
}

interface PostProps {
  readonly post: Pick<Reply, "author" | "anonymous" | "createdAt" | "editedAt" | "isHidden">;
  readonly look: "question" | "answer" | "endorsed";
  /** Short facts about the author or the text. */
  readonly notes: readonly string[];
  readonly menu: ReactNode;
  readonly children: ReactNode;
}

function Post({ post, look, notes, menu, children }: PostProps) {
  const facts = [
    ...notes,
    ...(post.anonymous && post.author !== null ? [text("thread.anonymousToClass")] : []),
    ...(post.editedAt === null ? [] : [text("thread.edited")]),
  ];
  return (
    <article className="post" data-kind={look}>
      <header className="post-head">
        <Avatar name={post.author?.name ?? "?"} />
        <span className="post-lines grow">
          <span className="item-title">{post.author?.name ?? text("thread.anonymous")}</span>
          <span className="faint thread-facts">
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
