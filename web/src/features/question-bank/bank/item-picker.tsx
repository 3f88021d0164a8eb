/** A dialog for choosing questions from a bank. */

import { useMutation } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import type { ListedItem } from "../item-types.ts";
import { ItemList, noFilter } from "./item-list.tsx";
import "./messages.ts";

export interface ItemPickerProps {
  readonly courseId: string;
  readonly excludedIds?: readonly string[];
  /** The dialog closes when this is done, or shows what it throws. */
  readonly onPick: (items: ListedItem[]) => unknown;
  readonly onClose: () => void;
}

export function ItemPicker(props: ItemPickerProps) {
  return (
    <Dialog title={text("bank.pick")} isOpen onClose={props.onClose}>
      <Picking {...props} />
    </Dialog>
  );
}

/** The inside of the dialog. */
export function Picking({ courseId, excludedIds = [], onPick, onClose }: ItemPickerProps) {
  const [filter, setFilter] = useState(noFilter);
  const [selected, setSelected] = useState<readonly ListedItem[]>([]);
  const picked = selected.filter(({ itemId }) => !excludedIds.includes(itemId));
  const pick = useMutation({ mutationFn: async () => onPick(picked), onSuccess: () => onClose() });
  return (
    <div className="stack bank-wide">
      <ItemList
        courseId={courseId}
        filter={filter}
        onFilter={setFilter}
        selected={picked}
        onSelect={setSelected}
        excludedIds={excludedIds}
      >
        <EmptyState icon="task" title={text("bank.empty")}>
          <Link to="/courses/$courseId/question-bank" params={{ courseId }}>
            {text("bank.open")}
          </Link>
        </EmptyState>
      </ItemList>
      <div className="bank-foot">
        <ErrorNotice error={pick.error} />
        <div className="dialog-actions">
          <Button onPress={onClose}>{text("cancel")}</Button>
          <Button
            look="primary"
            isDisabled={picked.length === 0}
            isPending={pick.isPending}
            onPress={() => pick.mutate()}
          >
            {text("bank.add", { count: picked.length })}
          </Button>
        </div>
      </div>
    </div>
  );
}
