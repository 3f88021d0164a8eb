/** Lets instructors choose how the tutor helps with an assignment or other graded work. */
import { useState } from "react";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { DialogActions } from "../../../ui/forms/dialog-actions.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../teaching-messages.ts";

const modes = ["full", "hints", "off", "closed_book"] as const;

interface ChangeProps {
  readonly courseId: string;
  readonly work: ReadOutput<"tutor.listWorkModes">["items"][number];
}

export function ChangeWorkMode({ courseId, work }: ChangeProps) {
  const [isOpen, setOpen] = useState(false);
  const title = text("workMode.changeFor", { title: work.title });
  return (
    <>
      <Button aria-label={title} onPress={() => setOpen(true)}>
        {text("workMode.change")}
      </Button>
      <Dialog title={title} isOpen={isOpen} onClose={() => setOpen(false)}>
        <ModeForm courseId={courseId} work={work} onClose={() => setOpen(false)} />
      </Dialog>
    </>
  );
}

function ModeForm({ courseId, work, onClose }: ChangeProps & { readonly onClose: () => void }) {
  const set = useCommand("tutor.setWorkMode");
  const [mode, setMode] = useState(work.mode);
  async function save(_fields: unknown, key: string) {
    await set.run({ courseId, workId: work.workId, mode }, key);
    toast(text("tutorRules.saved"));
    onClose();
  }
  return (
    <Form draft={`work-mode:${work.workId}`} onSubmit={save}>
      {({ isPending }) => (
        <>
          <Select
            name="mode"
            label={text("workMode.title")}
            options={modes.map((value) => ({ value, label: text(`workMode.name.${value}`) }))}
            value={mode}
            onChange={setMode}
          />
          <p className="soft" aria-live="polite">
            {text(`workMode.hint.${mode}`)}
          </p>
          {mode === "closed_book" && <Notice tone="warm">{text("workMode.closedWarning")}</Notice>}
          <DialogActions isPending={isPending} onCancel={onClose} />
        </>
      )}
    </Form>
  );
}
