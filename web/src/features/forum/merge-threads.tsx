/** Merges questions that ask the same thing, to answer them together. */
import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import type { Thread } from "../../client/contract.ts";
import { useCommand, useRead } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Checkbox } from "../../ui/forms/choices.tsx";
import { ErrorNotice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import "./messages.ts";

export function MergeDialog({ thread, onClose }: { readonly thread: Thread; readonly onClose: () => void }) {
  const { courseId, threadId } = thread;
  const open = useRead("forum.listThreads", { courseId, kind: "question", limit: 100 });
  const { run, isPending, error } = useCommand("forum.mergeThreads");
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set());

  async function merge() {
    try {
      await run({ threadId, duplicateIds: [...chosen] });
      toast(text("forum.mergeDone"));
      onClose();
    } catch {
      // The error appears above the buttons.
    }
  }
  return (
    <Dialog title={text("forum.mergeTitle")} isOpen onClose={onClose}>
      <div className="stack">
        <p className="soft">{text("merge.hint", { title: thread.title })}</p>
        <Loaded of={open}>
          {({ items }) => {
            const others = items.filter(
              (each) => each.threadId !== threadId && !each.isMerged && each.state !== "closed",
            );
            if (others.length === 0) return <p>{text("merge.none")}</p>;
            return (
              <ul className="stack-tight merge-list">
                {others.map((each) => (
                  <li key={each.threadId}>
                    <Checkbox
                      isSelected={chosen.has(each.threadId)}
                      onChange={(isChosen) => {
                        const next = new Set(chosen);
                        if (isChosen) next.add(each.threadId);
                        else next.delete(each.threadId);
                        setChosen(next);
                      }}
                    >
                      {each.title} <span className="faint">{each.asker?.name}</span>
                    </Checkbox>
                  </li>
                ))}
              </ul>
            );
          }}
        </Loaded>
        <ErrorNotice error={error} />
        <div className="row">
          <Button
            look="primary"
            isPending={isPending}
            isDisabled={chosen.size === 0}
            onPress={() => void merge()}
          >
            {text("merge.merge", { count: chosen.size })}
          </Button>
          <Button look="quiet" onPress={onClose}>
            {text("cancel")}
          </Button>
        </div>
      </div>
    </Dialog>
  );
}
