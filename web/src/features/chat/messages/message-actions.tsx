/** What people can do with a message. */
import { useState } from "react";
import { useMe } from "../../../app/frame/me.ts";
import { command } from "../../../client/client.ts";
import { ReportDialog } from "../../../shared/moderation/report-dialog.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { Menu, type MenuAction } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import { setStudentMuted } from "../rooms/mute-student.tsx";
import type { MessageProps } from "./message.tsx";
import { ReactionMenu } from "./reactions.tsx";

const kind = "chat_message";

export function MessageActions({ name, ...props }: MessageProps & { readonly name: string }) {
  const { message, details, onIntent } = props;
  const { messageId, author } = message;
  const { roomId, courseId } = details.room;
  const [dialog, setDialog] = useState<"delete" | "report" | null>(null);
  const isOwn = message.author?.personId === useMe().person.id;
  const isShown = message.state === "shown";
  const canWrite = isShown && details.whyReadOnly === null;

  function setHidden(hidden: boolean) {
    command("moderation.hideContent", { courseId, kind, contentId: messageId, hidden }).then(
      () => hidden && toast(text("messages.hiddenToast"), () => setHidden(false)),
      (error: unknown) => toast(reasonOf(error)),
    );
  }

  const actions: MenuAction[] = [];
  if (canWrite)
    actions.push({
      id: "reply",
      label: text("messages.reply"),
      run: () => onIntent({ to: "reply", message }),
    });
  if (canWrite && isOwn)
    actions.push({ id: "edit", label: text("messages.edit"), run: () => onIntent({ to: "edit", message }) });
  if (isShown && isOwn)
    actions.push({
      id: "delete",
      label: text("messages.delete"),
      isDangerous: true,
      run: () => setDialog("delete"),
    });
  if (!isOwn && details.mayModerate && message.state !== "deleted")
    actions.push({
      id: "hide",
      label: text(isShown ? "messages.hide" : "messages.unhide"),
      run: () => setHidden(isShown),
    });
  if (!isOwn && details.mayModerate && author !== null && !message.isFromStaff)
    actions.push({
      id: "mute",
      label: text("muting.mute", { name }),
      run: () => setStudentMuted(courseId, author, true),
    });
  if (!isOwn && !details.mayModerate && isShown)
    actions.push({ id: "report", label: text("messages.report"), run: () => setDialog("report") });
  if (actions.length === 0) return null;
  return (
    <div className="message-actions">
      {canWrite && <ReactionMenu {...props} label={text("messages.react", { name })} />}
      <Menu label={text("messages.actions", { name })} actions={actions} />
      {dialog === "report" && (
        <ReportDialog courseId={courseId} kind={kind} id={messageId} onClose={() => setDialog(null)} />
      )}
      {dialog === "delete" && (
        <ConfirmDialog
          title={text("messages.deleteTitle")}
          isOpen
          isLive
          isDanger
          confirmLabel={text("messages.delete")}
          cancelLabel={text("cancel")}
          onClose={() => setDialog(null)}
          onConfirm={async (key) => void (await command("chat.deleteMessage", { roomId, messageId }, key))}
        >
          <p>{text("messages.deleteHint")}</p>
        </ConfirmDialog>
      )}
    </div>
  );
}
