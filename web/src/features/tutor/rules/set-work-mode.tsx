/** Lets instructors choose how the tutor helps with an assignment or other graded work. */
import { useState } from "react";
import type { ReadOutput } from "../../../client/contract.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Button } from "../../../ui/button.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../teaching-messages.ts";

const form = formFor("tutor.setWorkMode", ["mode", "solution"]);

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
      {isOpen && <ModeForm title={title} courseId={courseId} work={work} onClose={() => setOpen(false)} />}
    </>
  );
}

function ModeForm({
  courseId,
  work,
  title,
  onClose,
}: ChangeProps & { readonly title: string; readonly onClose: () => void }) {
  const [mode, setMode] = useState(work.mode);
  return (
    <FormDialog
      form={form}
      title={title}
      onClose={onClose}
      draft={`work-mode:${work.workId}`}
      given={{ courseId, workId: work.workId }}
      onDone={() => toast(text("tutorRules.saved"))}
    >
      <Select
        {...form.choice("mode", (value) => text(`workMode.name.${value}`))}
        label={text("workMode.title")}
        value={mode}
        onChange={setMode}
      />
      <p className="soft" aria-live="polite">
        {text(`workMode.hint.${mode}`)}
      </p>
      {mode === "check_steps" && (
        <TextField
          {...form.field("solution")}
          label={text("workMode.solution")}
          hint={text("workMode.solutionHint")}
          defaultValue={work.solution ?? ""}
          rows={8}
          isRequired
        />
      )}
      {mode === "closed_book" && <Notice tone="warm">{text("workMode.closedWarning")}</Notice>}
    </FormDialog>
  );
}
