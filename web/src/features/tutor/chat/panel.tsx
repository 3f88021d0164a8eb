/** The tutor next to a page, or in a sheet over it where there is no room. */
import { useParams } from "@tanstack/react-router";
import { type KeyboardEvent, useEffect, useLayoutEffect, useState } from "react";
import { Dialog } from "react-aria-components/Dialog";
import { Modal, ModalOverlay } from "react-aria-components/Modal";
import { IconButton } from "../../../ui/button.tsx";
import { useMedia } from "../../../ui/media.ts";
import { text } from "../../../ui/text.ts";
import { Chat, roomForPanel } from "./chat.tsx";
import { Conversations } from "./list-conversations.tsx";
import { closePanel, type Opening, showPanel } from "./opening.ts";
import { useChatSession } from "./session.ts";

export function Panel({ opening }: { readonly opening: Opening }) {
  const { courseId } = opening;
  const { materialId, assignmentId, problemId } = useParams({ strict: false });
  const { session } = useChatSession(courseId);
  const hasRoom = useMedia(roomForPanel);
  const [showsHistory, setShowsHistory] = useState(false);
  useEffect(() => setShowsHistory(false), [opening]);
  // Only a panel that a button has opened starts over. A link from the Tutor tab keeps its conversation.
  useLayoutEffect(() => {
    if (problemId !== undefined && opening.openerId !== undefined) session.openProblem(problemId);
  }, [session, opening, problemId]);
  const backToChat = () => showPanel({ courseId, selection: "" });

  const content = (
    <>
      <div className="tutor-head">
        <h2 className="grow">{text(showsHistory ? "chat.history" : "chat.title")}</h2>
        <IconButton
          icon="plus"
          label={text("chat.new")}
          onPress={() => {
            session.open(null);
            backToChat();
          }}
        />
        <IconButton
          icon="clock"
          label={text("chat.history")}
          aria-pressed={showsHistory}
          onPress={() => (showsHistory ? backToChat() : setShowsHistory(true))}
        />
        <IconButton icon="close" label={text("chat.close")} onPress={closePanel} />
      </div>
      {showsHistory ? (
        <div className="chat-log">
          <Conversations courseId={courseId} onOpened={backToChat} />
        </div>
      ) : (
        <Chat courseId={courseId} about={{ materialId, assignmentId, problemId }} opening={opening} />
      )}
    </>
  );
  if (hasRoom)
    return (
      <aside className="tutor-panel" aria-label={text("chat.title")} onKeyDown={closeOnEscape}>
        {content}
      </aside>
    );
  return (
    <ModalOverlay className="veil tutor-veil" isOpen isDismissable onOpenChange={closePanel}>
      <Modal className="tutor-sheet">
        <Dialog aria-label={text("chat.title")}>{content}</Dialog>
      </Modal>
    </ModalOverlay>
  );
}

function closeOnEscape({ key, target, currentTarget }: KeyboardEvent): void {
  // React also passes on the keys of dialogs and menus that the panel has opened.
  if (key === "Escape" && target instanceof Node && currentTarget.contains(target)) closePanel();
}
