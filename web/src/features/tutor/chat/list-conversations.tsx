/** Your earlier conversations in a course: open, rename or delete them. */
import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, usePages } from "../../../client/data.ts";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { DateTime } from "../../../ui/elements.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { Menu } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { useChatSession } from "./session.ts";

const form = formFor("tutor.renameConversation", ["title"]);

type Conversation = ReadOutput<"tutor.listConversations">["items"][number];

export function Conversations({
  courseId,
  onOpened,
}: {
  readonly courseId: string;
  readonly onOpened: () => void;
}) {
  const pages = usePages("tutor.listConversations", { courseId });
  return (
    <Paged of={pages}>
      {(items) =>
        items.length === 0 ? (
          <p className="chat-history faint">{text("chat.noHistory")}</p>
        ) : (
          <ul className="chat-history">
            {items.map((each) => (
              <Row key={each.conversationId} conversation={each} onOpened={onOpened} />
            ))}
          </ul>
        )
      }
    </Paged>
  );
}

function Row({
  conversation,
  onOpened,
}: {
  readonly conversation: Conversation;
  readonly onOpened: () => void;
}) {
  const { conversationId, courseId, title, askedAt } = conversation;
  const { session, conversationId: openId } = useChatSession(courseId);
  const isCurrent = conversationId === openId;
  const [dialog, setDialog] = useState<"rename" | "delete" | null>(null);
  const close = () => setDialog(null);
  const remove = useCommand("tutor.deleteConversation");
  const actions = [
    ...(useIsOpen() ? [{ id: "rename", label: text("rename"), run: () => setDialog("rename") }] : []),
    { id: "delete", label: text("chat.delete"), isDangerous: true, run: () => setDialog("delete") },
  ];
  return (
    <li>
      <button
        type="button"
        aria-current={isCurrent}
        onClick={() => {
          if (!isCurrent) session.open(conversationId);
          onOpened();
        }}
      >
        <span dir="auto">{title}</span>
        <DateTime at={askedAt} />
      </button>
      <Menu label={text("actionsFor", { name: title })} actions={actions} />
      <FormDialog
        form={form}
        title={text("chat.renameTitle")}
        isOpen={dialog === "rename"}
        onClose={close}
        submitLabel={text("rename")}
        draft={`tutor-title:${conversationId}`}
        given={{ conversationId }}
      >
        <TextField {...form.field("title")} label={text("title")} defaultValue={title} autoFocus />
      </FormDialog>
      <ConfirmDialog
        title={text("chat.deleteTitle", { title })}
        isOpen={dialog === "delete"}
        onClose={close}
        confirmLabel={text("chat.delete")}
        cancelLabel={text("cancel")}
        isDanger
        onConfirm={async (key) => {
          if (isCurrent) session.open(null);
          await remove.run({ conversationId }, key);
          toast(text("chat.deleted"));
        }}
      >
        <p>{text("chat.deleteText")}</p>
      </ConfirmDialog>
    </li>
  );
}
