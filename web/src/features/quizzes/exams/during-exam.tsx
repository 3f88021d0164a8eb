/** What a student has next to an open attempt: messages from staff, the materials that they may use, and a way to ask. */

import { useEffect, useRef } from "react";
import type { ReadOutput } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { connectToRoom, type RoomClient } from "../../../client/rooms/room-client.ts";
import { FormDialogButton } from "../../../shared/form-dialog.tsx";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { DateTime } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../attempts/messages.ts";

const MaterialLinks = lazyPart(
  async () => (await import("../../materials/contents/open-materials.tsx")).MaterialLinks,
);
const form = formFor("forum.createThread", ["body"]);

type Messages = ReadOutput<"quizzes.getAttemptStatus">["messages"];

export function MessageList({ messages }: { readonly messages: Messages }) {
  return messages.map((message) => (
    <Notice
      key={`${message.at} ${message.text}`}
      tone="warm"
      title={text(message.isReply ? "take.reply" : "take.message")}
    >
      <Markdown source={message.text} />
      <p className="faint">
        <DateTime at={message.at} />
        {message.isForSomeSections && ` · ${text("take.someSections")}`}
      </p>
    </Notice>
  ));
}

export function StaffMessages({ messages }: { readonly messages: Messages }) {
  return (
    <>
      <NewMessages messages={messages} />
      <MessageList messages={messages} />
    </>
  );
}

/** A student at question 20, or in a material, doesn't see the list. So a new message also appears where they are. */
export function NewMessages({ messages }: { readonly messages: Messages }) {
  const shown = useRef(messages.length);
  useEffect(() => {
    for (const message of messages.slice(shown.current))
      toast(
        <>
          <strong>{text(message.isReply ? "take.reply" : "take.message")}</strong>
          <Markdown source={message.text} />
        </>,
        undefined,
        { stays: true },
      );
    shown.current = messages.length;
  }, [messages]);
  return null;
}

let presence: RoomClient<"quizzes.presence"> | undefined;

/** The connection outlasts the page, so that a student who reads an allowed material stays online. The room ends it with the attempt. */
export function usePresence(quizId: string | null): void {
  useEffect(() => {
    if (quizId === null) return;
    presence?.close();
    presence = connectToRoom("quizzes.presence", { id: quizId }, { onChange() {} });
  }, [quizId]);
}

interface Props {
  readonly courseId: string;
  readonly quizId: string;
  readonly title: string;
}

/**
 * The student's tools during an exam. This component also reports to the proctor that the student is online, and tells the
 * student so.
 */
export function ExamTools({ courseId, quizId, title }: Props) {
  usePresence(quizId);
  const open = useRead("materials.getOpenMaterials", { activityId: quizId }).data;
  return (
    <div className="stack-tight">
      {open !== undefined && open.materials.length > 0 && (
        <details>
          <summary>{text("take.materials")}</summary>
          <MaterialLinks courseId={courseId} open={open} />
        </details>
      )}
      <div className="row">
        <FormDialogButton
          form={form}
          title={text("take.ask")}
          submitLabel={text("take.askSend")}
          draft={null}
          given={{ courseId, title }}
          onDone={() => toast(text("take.asked"))}
        >
          <TextField
            {...form.field("body")}
            label={text("take.askLabel")}
            hint={text("take.askHint")}
            rows={4}
            isRequired
            autoFocus
          />
        </FormDialogButton>
        <p className="faint">{text("take.monitored")}</p>
      </div>
    </div>
  );
}
