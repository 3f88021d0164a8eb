/** The menu of your own thread or reply. */
import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { command } from "../../client/client.ts";
import type { Query } from "../../client/contract.ts";
import { refresh } from "../../client/data.ts";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { Menu } from "../../ui/menu.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import "./messages.ts";

interface OwnPostMenuProps {
  readonly query: Query;
  /** Null for the thread itself. */
  readonly answerId: string | null;
}

export function OwnPostMenu({ query: { courseId, queryId }, answerId }: OwnPostMenuProps) {
  const navigate = useNavigate();
  const [isAsking, setAsking] = useState(false);
  const what = answerId === null ? "deleteThread" : "deleteReply";
  async function remove(key: string) {
    if (answerId === null) {
      await command("queries.deleteQuery", { queryId }, key);
      await navigate({ to: "/courses/$courseId/queries", params: { courseId }, replace: true });
    } else await command("queries.deleteAnswer", { answerId }, key);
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
