/** The menu of your own thread or reply. */
import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { command } from "../../client/client.ts";
import type { Thread } from "../../client/contract.ts";
import { refresh } from "../../client/data.ts";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { Menu } from "../../ui/menu.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import "./messages.ts";

interface OwnPostMenuProps {
  readonly thread: Thread;
  /** Null for the thread itself. */
  readonly replyId: string | null;
}

export function OwnPostMenu({ thread: { courseId, threadId }, replyId }: OwnPostMenuProps) {
  const navigate = useNavigate();
  const [isAsking, setAsking] = useState(false);
  const what = replyId === null ? "deleteThread" : "deleteReply";
  async function remove(key: string) {
    if (replyId === null) {
      await command("forum.deleteThread", { threadId }, key);
      await navigate({ to: "/courses/$courseId/forum", params: { courseId }, replace: true });
    } else await command("forum.deleteReply", { replyId }, key);
    toast(text(`forum.${what}.done`));
    await refresh();
  }
  return (
    <>
      <Menu
        label={text("forum.ownPostMenu")}
        actions={[
          { id: "delete", label: text(`forum.${what}`), isDangerous: true, run: () => setAsking(true) },
        ]}
      />
      <ConfirmDialog
        title={text(`forum.${what}.title`)}
        isOpen={isAsking}
        isLive
        isDanger
        confirmLabel={text(`forum.${what}`)}
        cancelLabel={text("cancel")}
        onClose={() => setAsking(false)}
        onConfirm={remove}
      >
        <p>{text(`forum.${what}.hint`)}</p>
      </ConfirmDialog>
    </>
  );
}
