/** The form for an answer or a follow-up. The browser keeps the draft until it's sent. */

import { useEffect, useRef, useState } from "react";
import { AttachmentsField } from "../attachments/attachments-field.tsx";
import { CallError } from "../client.ts";
import type { QueryThread } from "../contract.ts";
import { useCommand } from "../data.ts";
import { RichTextField } from "../shared/editor/rich-text-field.tsx";
import { Button } from "../ui/button.tsx";
import { Form } from "../ui/forms/form.tsx";
import { Notice } from "../ui/notice.tsx";
import { useText } from "../ui/text.ts";
import { toast } from "../ui/toast.tsx";
import { useAttachments } from "./attachments.tsx";
import "./messages.ts";

/** How often colleagues are told that someone is still writing. */
const announceMs = 60_000;

export interface AnswerFormProps {
  readonly thread: QueryThread;
  readonly manner: "answer" | "classmate" | "followUp";
}

export function AnswerForm({ thread, manner }: AnswerFormProps) {
  const text = useText();
  const { queryId, courseId, answerCount } = thread.query;
  const answering = useCommand("queries.answerQuery");
  const following = useCommand("queries.followUpQuery");
  const draft = `answer:${queryId}`;
  const [body, setBody] = useState("");
  const files = useAttachments(courseId, draft);
  const announce = useAnnouncing(queryId, manner === "answer");
  // The number of answers when the person started to write, so they see new ones before they send theirs.
  const seen = useRef(answerCount);
  useEffect(() => {
    if (body === "") seen.current = answerCount;
  }, [body, answerCount]);

  async function send(_fields: unknown, key: string) {
    const input = { queryId, body, attachmentIds: files.ids };
    try {
      if (manner === "followUp") await following.run(input, key);
      else await answering.run({ ...input, answersSeen: seen.current }, key);
    } catch (error) {
      if (error instanceof CallError && error.code === "answered_meanwhile")
        seen.current = Number.MAX_SAFE_INTEGER;
      throw error;
    }
    setBody("");
    files.forget();
    toast(text(manner === "followUp" ? "query.followedUp" : "query.answered"));
  }
  const others = thread.answering.map(({ name }) => name).join(", ");
  return (
    <Form draft={draft} onSubmit={send}>
      {({ isPending }) => (
        <>
          {others !== "" && <Notice tone="warm">{text("query.answering", { names: others })}</Notice>}
          <RichTextField
            label={text(manner === "followUp" ? "query.followUpLabel" : "query.answerLabel")}
            {...(manner === "followUp" && { hint: text("query.followUpHint") })}
            {...(manner === "classmate" && { hint: text("query.classmateHint") })}
            name="body"
            value={body}
            onChange={setBody}
            onInput={announce}
            rows={6}
            maxLength={10_000}
            isRequired
          />
          <AttachmentsField of={files} />
          <div>
            <Button type="submit" look="primary" isPending={isPending} isDisabled={files.isBusy}>
              {text(manner === "followUp" ? "query.followUp" : "query.answer")}
            </Button>
          </div>
        </>
      )}
    </Form>
  );
}

/** Tells colleagues that someone is writing an answer. */
function useAnnouncing(queryId: string, isStaff: boolean): () => void {
  const { run } = useCommand("queries.announceAnswering");
  const last = useRef(0);
  return () => {
    if (!isStaff || Date.now() - last.current < announceMs) return;
    last.current = Date.now();
    // If this fails, colleagues just don't see it.
    run({ queryId }).catch(() => undefined);
  };
}
