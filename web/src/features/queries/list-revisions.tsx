/** Earlier versions of a question and its answers. Instructors see all of them; others see their own. */
import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import type { QueryThread } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";
import { Markdown } from "../../shared/markdown/markdown.tsx";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { dateTimeText } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";
import "./queries.css";

export interface RevisionsProps {
  readonly thread: QueryThread;
  /** Null for the question itself. */
  readonly answerId: string | null;
}

/** The "edited" button and the dialog that it opens. */
export function Revisions({ thread, answerId }: RevisionsProps) {
  const [isShown, setShown] = useState(false);
  return (
    <>
      <Button look="quiet" onPress={() => setShown(true)}>
        {text("revisions.open")}
      </Button>
      {isShown && (
        <RevisionsDialog queryId={thread.query.queryId} answerId={answerId} onClose={() => setShown(false)} />
      )}
    </>
  );
}

interface RevisionsDialogProps {
  readonly queryId: string;
  readonly answerId: string | null;
  readonly onClose: () => void;
}

function RevisionsDialog({ queryId, answerId, onClose }: RevisionsDialogProps) {
  const revisions = useRead("queries.listRevisions", { queryId });
  return (
    <Dialog title={text("revisions.title")} isOpen onClose={onClose}>
      <Loaded of={revisions}>
        {({ items }) => {
          const shown = items.filter((each) => each.answerId === answerId);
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
