/** Copies questions from another course that the person teaches. */
import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import { usePages } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { ListedItem } from "../item-types.ts";
import { copyTo } from "./in-batches.ts";
import { Picking } from "./item-picker.tsx";
import "./messages.ts";

export function CopyItemsDialog({
  courseId,
  onClose,
}: {
  readonly courseId: string;
  readonly onClose: () => void;
}) {
  const courses = usePages("courses.listCourses", {});
  const [chosen, setChosen] = useState<string | null>(null);
  const [copied, setCopied] = useState<readonly string[]>([]);
  const taught = (courses.data?.pages ?? [])
    .flatMap(({ items }) => items)
    .filter((each) => each.mayTeach && each.courseId !== courseId);
  const from = chosen ?? taught[0]?.courseId;

  async function copy(items: ListedItem[]) {
    await copyTo(courseId, items, (ids) => setCopied((before) => [...before, ...ids]));
    toast(text("bank.copied", { count: items.length }));
  }

  return (
    <Dialog title={text("bank.copyFrom")} isOpen onClose={onClose}>
      <Paged of={courses}>
        {() =>
          from === undefined ? (
            <p className="soft">{text("bank.noCourses")}</p>
          ) : (
            <Select
              label={text("bank.course")}
              value={from}
              onChange={setChosen}
              options={taught.map((each) => ({
                value: each.courseId,
                label: `${each.code} · ${each.title} (${each.term})`,
              }))}
            />
          )
        }
      </Paged>
      {from === undefined ? (
        <div className="dialog-actions">
          <Button onPress={onClose}>{text("cancel")}</Button>
        </div>
      ) : (
        <Picking key={from} courseId={from} excludedIds={copied} onPick={copy} onClose={onClose} />
      )}
    </Dialog>
  );
}
