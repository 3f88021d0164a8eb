/** The form for an answer, a follow-up or a reply. The browser keeps the draft until it's sent. */

import { useEffect, useRef, useState } from "react";
import { CallError } from "../../client/client.ts";
import type { ThreadDetail } from "../../client/contract.ts";
import { useCommand } from "../../client/data.ts";
import { AttachmentsField } from "../../shared/attachments/attachments-field.tsx";
import { RichTextField } from "../../shared/editor/rich-text-field.tsx";
import type { SurfaceHandle } from "../../shared/editor/surface.ts";
import { Button } from "../../ui/button.tsx";
import { Checkbox } from "../../ui/forms/choices.tsx";
import { Form } from "../../ui/forms/form.tsx";
import { formFor } from "../../ui/forms/form-for.ts";
import { listText } from "../../ui/list-text.ts";
import { Menu } from "../../ui/menu.tsx";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import { useAttachments } from "./attachments.tsx";
import { useForumSettings } from "./discussions/settings.tsx";
import { forumPath, post } from "./post.ts";
import type { Reply } from "./posts.tsx";
import "./messages.ts";

const form = formFor("forum.replyToThread", ["body"]);

/** How often colleagues are told that someone is still writing. */
const announceMs = 60_000;

const texts = {
  answer: { label: "thread.answerLabel", send: "thread.answer", done: "thread.answered" },
  classmate: { label: "thread.answerLabel", send: "thread.answer", done: "thread.answered" },
  followUp: { label: "thread.followUpLabel", send: "thread.followUp", done: "thread.followedUp" },
  reply: { label: "forum.replyLabel", send: "forum.sendReply", done: "forum.replied" },
} as const;

export interface ReplyFormProps {
  readonly detail: ThreadDetail;
  readonly manner: keyof typeof texts;
  readonly isStaff: boolean;
  readonly replyTo: Reply | null;
  readonly onCancelReply: () => void;
  /** Gets the page with the new post. */
  readonly onSent: (detail: ThreadDetail) => void;
}

export function ReplyForm({ detail, manner, isStaff, replyTo, onCancelReply, onSent }: ReplyFormProps) {
  const { threadId, courseId, title, replyCount, isOwn, assignmentId } = detail.thread;
  const draft = `answer:${threadId}`;
  const [body, setBody] = useState("");
  const [isAnonymous, setAnonymous] = useState(false);
  const [isTooLate, setTooLate] = useState(false);
  const [skipsSubmission, setSkipsSubmission] = useState(false);
  const mayBeAnonymous = useForumSettings(courseId).allowsAnonymous && !isStaff && !isOwn;
  const files = useAttachments(courseId, draft);
  const announce = useAnnouncing(threadId, manner === "answer");
  const editor = useRef<SurfaceHandle>(null);
  useEffect(() => {
    if (replyTo !== null) editor.current?.focus();
  }, [replyTo]);
  // The number of answers when the person started to write, so they see new ones before they send theirs.
  const seen = useRef(replyCount);
  useEffect(() => {
    if (body === "") seen.current = replyCount;
  }, [body, replyCount]);

  async function send(_fields: unknown, key: string) {
    const input = { threadId, body, attachmentIds: files.ids, replyTo: replyTo?.replyId };
    const repliesSeen = manner === "reply" ? undefined : seen.current;
    const about = { key, title, text: body, path: forumPath(courseId, threadId) };
    try {
      // If the course no longer allows anonymous posts, the server refuses. The post must never appear under the person's name instead.
      const sent = await (manner === "followUp"
        ? post({ ...about, operation: "forum.followUpThread", input })
        : post({
            ...about,
            operation: "forum.replyToThread",
            input: {
              ...input,
              repliesSeen,
              anonymous: isAnonymous,
              ...(skipsSubmission && { skipsSubmission }),
            },
          }));
      if (sent === null) onCancelReply();
      else {
        onSent(sent);
        toast(text(texts[manner].done));
      }
    } catch (error) {
      if (error instanceof CallError && error.code === "answered_meanwhile")
        seen.current = Number.MAX_SAFE_INTEGER;
      if (
        error instanceof CallError &&
        ["closed", "already_graded", "attempts_exhausted"].includes(error.code)
      )
        setTooLate(true);
      throw error;
    }
    setBody("");
    files.forget();
  }
  const others = listText(detail.answering.map(({ name }) => name));
  const isGraded = manner === "reply" && assignmentId !== null && !isStaff;
  return (
    <Form draft={draft} onSubmit={send}>
      {({ isPending }) => (
        <>
          {others !== "" && <Notice tone="warm">{text("thread.answering", { names: others })}</Notice>}
          {replyTo !== null && (
            <div className="about">
              <p>{text("forum.replyingTo", { name: replyTo.author?.name ?? text("thread.anonymous") })}</p>
              <Button look="quiet" onPress={onCancelReply}>
                {text("forum.replyToThread")}
              </Button>
            </div>
          )}
          <RichTextField
            {...form.field("body")}
            ref={editor}
            label={text(texts[manner].label)}
            {...(manner === "followUp" && { hint: text("thread.followUpHint") })}
            {...(isGraded && { hint: text("forum.gradedHint") })}
            value={body}
            onChange={setBody}
            onInput={announce}
            rows={5}
          />
          <AttachmentsField of={files} />
          {(mayBeAnonymous || isAnonymous) && (
            <Checkbox isSelected={isAnonymous} onChange={setAnonymous}>
              {text("ask.anonymous")}
            </Checkbox>
          )}
          {isTooLate && (
            <Checkbox isSelected={skipsSubmission} onChange={setSkipsSubmission}>
              {text("forum.skipsSubmission")}
            </Checkbox>
          )}
          <div className="row">
            <Button type="submit" look="primary" isPending={isPending} isDisabled={files.isBusy}>
              {text(texts[manner].send)}
            </Button>
            <MentionMenu detail={detail} onMention={(link) => setBody(`${body} ${link}`.trimStart())} />
          </div>
        </>
      )}
    </Form>
  );
}

/** Offers the people who have written here under their name. A mention of an anonymous author would give them away. */
function MentionMenu({
  detail,
  onMention,
}: {
  readonly detail: ThreadDetail;
  readonly onMention: (link: string) => void;
}) {
  const posts = [{ ...detail.thread, author: detail.thread.asker }, ...detail.replies];
  const people = new Map(
    posts.flatMap(({ author, anonymous, isOwn }) =>
      author === null || author.name === "" || anonymous || isOwn ? [] : [[author.personId, author.name]],
    ),
  );
  if (people.size === 0) return null;
  return (
    <Menu
      label={text("forum.mention")}
      button={{ text: text("forum.mention"), icon: "account" }}
      actions={[...people].map(([id, name]) => ({
        id,
        label: name,
        run: () => onMention(`[@${name.replaceAll(/[[\]\\*_`<$]/g, "\\$&")}](#person=${id})`),
      }))}
    />
  );
}

/** Tells colleagues that someone is writing an answer. */
function useAnnouncing(threadId: string, isStaff: boolean): () => void {
  const { run } = useCommand("forum.announceAnswering");
  const last = useRef(0);
  return () => {
    if (!isStaff || Date.now() - last.current < announceMs) return;
    last.current = Date.now();
    // If this fails, colleagues just don't see it.
    run({ threadId }).catch(() => undefined);
  };
}
