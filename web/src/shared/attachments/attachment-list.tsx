/** Attached files, with buttons to download and remove them. */
import { type ReactNode, useState } from "react";
import { startDownload } from "../../client/nodes.ts";
import { IconButton } from "../../ui/button.tsx";
import { bytesText } from "../../ui/elements.tsx";
import { ErrorNotice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import "./attachments.css";
import "./messages.ts";

export interface Attached {
  readonly file: { readonly fileName: string; readonly bytes: number };
}

export interface AttachmentListProps<Item> {
  readonly items: readonly Item[];
  readonly keyOf: (item: Item) => string;
  /** Called on each press, because links expire. */
  readonly linkOf?: (item: Item) => Promise<{ readonly url: string }>;
  /** Undefined for people who can't remove files. The list shows its errors. */
  readonly onRemove?: ((item: Item) => Promise<unknown>) | undefined;
  /** Shown after the size. */
  readonly noteOf?: (item: Item) => string | null;
  /** More buttons. */
  readonly actionsOf?: (item: Item) => ReactNode;
}

export function AttachmentList<Item extends Attached>(props: AttachmentListProps<Item>) {
  const { items, keyOf, linkOf, onRemove, noteOf, actionsOf } = props;
  const [error, setError] = useState<unknown>(null);
  function attempt(action: Promise<unknown>) {
    setError(null);
    action.catch(setError);
  }
  if (items.length === 0) return null;
  return (
    <div className="stack-tight">
      <ErrorNotice error={error} />
      <ul className="list" aria-label={text("attach.list")}>
        {items.map((item) => {
          const { fileName: file, bytes } = item.file;
          return (
            <li key={keyOf(item)}>
              <div className="grow">
                <p className="item-title attachment-name">{file}</p>
                <p className="faint">{[bytesText(bytes), noteOf?.(item)].filter(Boolean).join(" · ")}</p>
              </div>
              <div className="row">
                {actionsOf?.(item)}
                {linkOf && (
                  <IconButton
                    icon="download"
                    label={text("attach.download", { file })}
                    onPress={() => attempt(linkOf(item).then(startDownload))}
                  />
                )}
                {onRemove && (
                  <IconButton
                    icon="close"
                    label={text("attach.remove", { file })}
                    onPress={() => attempt(onRemove(item))}
                  />
                )}
              </div>
            </li>
          );
        })}
      </ul>
    </div>
  );
}
