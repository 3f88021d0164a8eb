/** Accepts all of a chat model's proposals that aren't flagged. */
import { useState } from "react";
import { command } from "../../../client/client.ts";
import { refresh } from "../../../client/data.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { Verdict } from "../task/agreement.tsx";
import { inBatches, type Task } from "../task/task.ts";

export function AcceptProposals({ task }: { readonly task: Task }) {
  const [isOpen, setOpen] = useState(false);
  const ready = task.answers.flatMap(({ state, answerId, version, runId, model }) =>
    state === "proposed" && runId !== null && model !== null ? [{ answerId, version, runId }] : [],
  );
  const label = text("ai.acceptAll", { count: ready.length });

  async function accept() {
    const done = await inBatches(ready, (answers) =>
      command("ai-grading.acceptProposals", { taskId: task.taskId, answers }),
    );
    toast(text(done === ready.length ? "ai.saved" : "ai.savedSome", { count: done, total: ready.length }));
    await refresh();
  }

  return (
    <IfOpen>
      {ready.length > 0 && <Button onPress={() => setOpen(true)}>{label}</Button>}
      <ConfirmDialog
        title={text("ai.acceptTitle")}
        isOpen={isOpen}
        onClose={() => setOpen(false)}
        confirmLabel={label}
        cancelLabel={text("cancel")}
        onConfirm={accept}
      >
        <p>{text("ai.acceptText")}</p>
        {task.showsGrades && <Notice tone="warm" title={text("ai.shownAtOnce")} />}
        <Verdict task={task} />
      </ConfirmDialog>
    </IfOpen>
  );
}
