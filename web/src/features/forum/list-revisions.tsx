/** Earlier versions of a question and its answers. Instructors see all of them; others see their own. */
import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import type { ThreadDetail } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";
import { Markdown } from "../../shared/markdown/markdown.tsx";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { dateTimeText } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";
import "./forum.css";

export interface RevisionsProps {
  readonly detail: ThreadDetail;
  /** Null for the question itself. */
  readonly replyId: string | null;
}

/** The "edited" button and the dialog that it opens. */
export function Revisions({ detail, replyId }: RevisionsProps) {
  const [isShown, setShown] = useState(false);
  return (
    <>
      <Button look="quiet" onPress={() => setShown(true)}>
        {text("revisions.open")}
      </Button>
      {isShown && (
        <RevisionsDialog
          threadId={detail.thread.threadId}
          replyId={replyId}
          onClose={() => setShown(false)}
        />
      )}
    </>
  );
}

interface RevisionsDialogProps {
  readonly threadId: string;
  readonly replyId: string | null;
  readonly onClose: () => void;
}

function RevisionsDialog({ threadId, replyId, onClose }: RevisionsDialogProps) {
  const revisions = useRead("forum.listRevisions", { threadId });
  return (
    <Dialog title={text("revisions.title")} isOpen onClose={onClose}>
      <Loaded of={revisions}>
        {({ items }) => {
          const shown = items.filter((each) => each.replyId === replyId);
          if (shown.length === 0) return <p className="soft">{text("revisions.none")}</p>;
          return (
            <ol className="stack">
              {shown.map(({ title, body, replacedAt }) => (
                <li key={`${replacedAt} ${body}`} className="post stack-tight">
                  <p className="faint">{text("revisions.until", { when: dateTimeText(replacedAt) })}</p>
                  {title !== null && <p className="item-title">{title}</p>}
                  <Markdown source={body} />
                </li>
              ))}
            </ol>
          );
        }}
      </Loaded>
      <div className="dialog-actions">
        <Button look="primary" onPress={onClose} autoFocus>
          {text("close")}
        </Button>
      </div>
    </Dialog>
  );
}
