/** Sets one student's course grade by hand, with a reason. */
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Button } from "../../../ui/button.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { Row } from "../book.ts";
import { gradeText } from "../grade-text.ts";

const form = formFor("grades.overrideTotal", ["letter", "percent", "reason"]);

export type Override = ReadOutput<"grades.getFinalGrades">["overrides"][number];

interface OverrideDialogProps {
  readonly courseId: string;
  readonly row: Row;
  readonly override: Override | undefined;
  readonly onClose: () => void;
}

export function OverrideDialog({
  courseId,
  row: { student, total },
  override,
  onClose,
}: OverrideDialogProps) {
  const remove = useCommand("grades.overrideTotal");
  const given = { courseId, studentId: student.personId };
  return (
    <FormDialog
      form={form}
      given={given}
      title={text("override.title", { student: student.name })}
      draft={`total-override:${courseId}:${student.personId}`}
      onClose={onClose}
      onDone={() => toast(text("cell.saved"))}
    >
      <p className="soft">{text("override.hint", { grade: gradeText(total.calculated ?? total) })}</p>
      <div className="scheme-line">
        <TextField
          {...form.field("letter")}
          label={text("scheme.letter")}
          defaultValue={override?.letter ?? ""}
          isRequired={false}
          autoFocus
        />
        <NumberField
          {...form.field("percent")}
          label={text("override.percent")}
          defaultValue={String(override?.percent ?? "")}
          isRequired={false}
        />
      </div>
      <TextField
        {...form.field("reason")}
        label={text("reason")}
        hint={text("onlyInstructors")}
        defaultValue={override?.reason ?? ""}
        rows={2}
        isRequired
      />
      <ErrorNotice error={remove.error} />
      {override !== undefined && (
        <div>
          <Button
            isPending={remove.isPending}
            onPress={() => void remove.run(given).then(onClose, () => undefined)}
          >
            {text("override.remove")}
          </Button>
        </div>
      )}
    </FormDialog>
  );
}
