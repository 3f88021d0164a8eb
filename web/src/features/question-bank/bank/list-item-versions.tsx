/** The versions of a question, to look at and restore. */
import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import { useCommand, usePages } from "../../../client/data.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { Button, IconButton } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Badge, DateTime } from "../../../ui/elements.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { StoredSummary } from "../item-summary.tsx";
import type { ListedItem } from "../item-types.ts";
import "./messages.ts";

export function HistoryDialog({
  item,
  onClose,
}: {
  readonly item: ListedItem;
  readonly onClose: () => void;
}) {
  const { itemId } = item;
  const versions = usePages("question-bank.listItemVersions", { itemId });
  const restore = useCommand("question-bank.restoreItemVersion");
  const newest = versions.data?.pages[0]?.items[0]?.version ?? item.version;
  const [opened, setOpened] = useState([item.version, item.version - 1]);

  function restoreFrom(fromVersion: number) {
    restore.run({ itemId, version: newest, fromVersion }).then(
      () => {
        toast(text("bank.versionRestored", { version: fromVersion }));
        onClose();
      },
      () => undefined,
    );
  }

  return (
    <Dialog title={text("bank.history")} isOpen onClose={onClose}>
      <ErrorNotice error={restore.error} />
      <Paged of={versions}>
        {(all) => (
          <ul className="list bank-list bank-wide">
            {all.map(({ version, createdBy, createdAt }) => {
              const name = text("bank.version", { version });
              const isOpen = opened.includes(version);
              return (
                <li key={version}>
                  <div className="grow">
                    <p className="item-title">{name}</p>
                    <p className="faint">
                      {createdBy.name} · <DateTime at={createdAt} />
                    </p>
                  </div>
                  {version === newest ? (
                    <Badge tone="accent">{text("bank.current")}</Badge>
                  ) : (
                    <IfOpen>
                      <Button isDisabled={restore.isPending} onPress={() => restoreFrom(version)}>
                        {text("bank.restore")}
                      </Button>
                    </IfOpen>
                  )}
                  <IconButton
                    icon="down"
                    label={text("bank.preview", { name })}
                    aria-expanded={isOpen}
                    onPress={() =>
                      setOpened(isOpen ? opened.filter((each) => each !== version) : [...opened, version])
                    }
                  />
                  {isOpen && (
                    <div className="bank-opened">
                      <StoredSummary itemId={itemId} version={version} />
                    </div>
                  )}
                </li>
              );
            })}
          </ul>
        )}
      </Paged>
      <div className="dialog-actions">
        <Button onPress={onClose}>{text("close")}</Button>
      </div>
    </Dialog>
  );
}
