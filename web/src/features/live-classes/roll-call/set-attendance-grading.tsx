/** Gives attendance a column in the gradebook. */

import { useRead } from "../../../client/data.ts";
import { useActivities } from "../../../shared/course/use-activities.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { CategoryField } from "../../../shared/grading/category-field.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";

const form = formFor("live-classes.setAttendanceGrading", ["points", "freeAbsences", "categoryId"]);

export function AttendanceGrading({
  courseId,
  onClose,
}: {
  readonly courseId: string;
  readonly onClose: () => void;
}) {
  const grading = useRead("live-classes.getAttendanceGrading", { courseId }).data;
  const activities = useActivities(courseId).data;
  if (grading === undefined || activities === undefined) return null;
  const column = activities.find(({ kind }) => kind === "attendance");
  return (
    <FormDialog
      form={form}
      title={text("live-classes.grading")}
      draft={`attendance:${courseId}`}
      onClose={onClose}
      given={{ courseId, title: grading.title ?? text("live-classes.attendance") }}
      onDone={() => toast(text("live-classes.grading.saved"))}
    >
      <NumberField
        {...form.field("points")}
        label={text("live-classes.grading.points")}
        hint={text("live-classes.grading.hint")}
        defaultValue={String(grading.points)}
        autoFocus
      />
      <NumberField
        {...form.field("freeAbsences")}
        label={text("live-classes.grading.free")}
        hint={text("live-classes.grading.freeHint")}
        defaultValue={String(grading.freeAbsences)}
      />
      <CategoryField {...form.field("categoryId")} courseId={courseId} activityId={column?.activityId} />
    </FormDialog>
  );
}
