/** Edits a question of the bank. It never replaces someone else's version without asking. */

import { useParams, useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { CallError, read } from "../../../client/client.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { replaceDraft } from "../../../client/drafts.ts";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge, PageHead } from "../../../ui/elements.tsx";
import { changedFields } from "../../../ui/forms/changed-fields.ts";
import { ConflictNotice } from "../../../ui/forms/conflict-notice.tsx";
import { notSent } from "../../../ui/forms/form.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { ItemEditor } from "../editor/item-editor.tsx";
import { ItemSummary, StoredSummary } from "../item-summary.tsx";
import type { ItemImage, NewItem, StoredItem } from "../item-types.ts";
import { BankPath } from "./bank-path.tsx";
import { HistoryDialog } from "./list-item-versions.tsx";
import "./messages.ts";

export function ItemPage() {
  const { courseId = "", itemId = "" } = useParams({ strict: false });
  const found = useRead("question-bank.getItem", { itemId });
  const isOpen = useIsOpen();
  const [showsHistory, setShowsHistory] = useState(false);
  const item = found.data?.item;
  return (
    <>
      <PageHead
        title={text(isOpen ? "bank.edit" : "bank.question")}
        path={<BankPath courseId={courseId} />}
        lead={
          item && (
            <p className="row soft">
              {text(`bank.type.${item.type}`)} · {text("bank.version", { version: item.version })}
              {item.isArchived && <Badge tone="warm">{text("bank.archived")}</Badge>}
            </p>
          )
        }
        actions={
          item && (
            <Button icon="clock" onPress={() => setShowsHistory(true)}>
              {text("bank.history")}
            </Button>
          )
        }
      />
      <Loaded of={found}>
        {(data) =>
          isOpen ? (
            <Editing
              key={JSON.stringify({ ...data.item, content: null })}
              item={data.item}
              images={data.images}
              onReload={() => void found.refetch()}
            />
          ) : (
            <ItemSummary content={data.item.content} images={data.images} />
          )
        }
      </Loaded>
      {showsHistory && item && <HistoryDialog item={item} onClose={() => setShowsHistory(false)} />}
    </>
  );
}

function Editing({
  item,
  images,
  onReload,
}: {
  readonly item: StoredItem;
  readonly images: readonly ItemImage[];
  readonly onReload: () => void;
}) {
  const { courseId, itemId } = item;
  const router = useRouter();
  const update = useCommand("question-bank.updateItem");
  const [theirs, setTheirs] = useState<number | null>(null);
  const [overruled, setOverruled] = useState(0);
  const draft = `item:${itemId}`;
  const begun = { ...item, title: item.title === item.excerpt ? "" : item.title };
  // People also come here from a quiz or its statistics.
  const leave = () =>
    router.history.canGoBack()
      ? router.history.back()
      : router.history.push(`/courses/${courseId}/question-bank`);

  async function save(edited: NewItem, seen: number) {
    try {
      await update.run({
        itemId,
        version: Math.max(seen, overruled),
        ...changedFields(edited, begun),
      });
    } catch (error) {
      if (!(error instanceof CallError) || error.code !== "stale_version") throw error;
      setTheirs((await read("question-bank.getItem", { itemId })).item.version);
      return notSent;
    }
    toast(text("bank.saved"));
    return leave();
  }

  return (
    <div className="stack">
      {theirs !== null && (
        <ConflictNotice
          title={text("bank.conflict")}
          onKeepMine={() => {
            setOverruled(theirs);
            setTheirs(null);
          }}
          onUseTheirs={() => {
            replaceDraft(draft, {});
            setTheirs(null);
            onReload();
          }}
        >
          <StoredSummary itemId={itemId} version={theirs} />
        </ConflictNotice>
      )}
      <p className="soft">{text("bank.regradesHint")}</p>
      <ItemEditor
        courseId={courseId}
        draft={draft}
        item={begun}
        images={images}
        version={item.version}
        submitLabel={text("bank.save")}
        onSave={save}
        onCancel={leave}
      />
    </div>
  );
}
