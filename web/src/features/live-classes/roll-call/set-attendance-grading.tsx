/** Gives attendance a column in the gradebook. */
import { numberIn } from "../../../../../src/base/typed-number.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";

export function AttendanceGrading({
  courseId,
  onClose,
}: {
  readonly courseId: string;
  readonly onClose: () => void;
}) {
  const grading = useRead("live-classes.getAttendanceGrading", { courseId }).data;
  const set = useCommand("live-classes.setAttendanceGrading");
  if (grading === undefined) return null;
  return (
    <FormDialog
      title={text("live-classes.grading")}
      draft={`attendance:${courseId}`}
      onClose={onClose}
      onSubmit={async ({ points = "" }, key) => {
        await set.run(
          { courseId, title: grading.title ?? text("live-classes.attendance"), points: numberIn(points) },
          key,
        );
        toast(text("live-classes.grading.saved"));
      }}
    >
      <NumberField
        label={text("live-classes.grading.points")}
        hint={text("live-classes.grading.hint")}
        name="points"
        min={0}
        max={1_000}
        defaultValue={String(grading.points)}
        isRequired
        autoFocus
      />
    </FormDialog>
  );
}
