/** What people can do with a message. */
import { useState } from "react";
import { command } from "../../client.ts";
import { useMe } from "../../frame/me.ts";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { Menu, type MenuAction } from "../../ui/menu.tsx";
import { useText } from "../../ui/text.ts";
import type { MessageProps } from "./message.tsx";
import { ReactionMenu } from "./reactions.tsx";

export function MessageActions({ name, ...props }: MessageProps & { readonly name: string }) {
  const text = useText();
  const { message, details, onIntent } = props;
  const { messageId } = message;
  const { roomId } = details.room;
  const [dialog, setDialog] = useState<"delete" | "report" | null>(null);
  const isOwn = message.author?.personId === useMe().person.id;
  const isShown = message.state === "shown";
  const canWrite = isShown && details.whyReadOnly === null;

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
  if (actions.length === 0) return null;
  return (
    <div className="message-actions">
      {canWrite && <ReactionMenu {...props} label={text("messages.react", { name })} />}
      <Menu label={text("messages.actions", { name })} actions={actions} />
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
