/** Adds or edits a column of the gradebook. */

import { useState } from "react";
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand } from "../../client/data.ts";
import { useCourse } from "../../shared/course/course-context.ts";
import { CategoryField } from "../../shared/grading/category-field.tsx";
import { type Replaces, ReplacesField } from "../../shared/grading/replaces-field.tsx";
import { canScale, ScaleChoice } from "../../shared/grading/scale-choice.tsx";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Checkbox } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { Form } from "../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../ui/forms/form-for.ts";
import { NumberField } from "../../ui/forms/number-field.tsx";
import { ErrorNotice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import "./messages.ts";
import "./settings-messages.ts";

const form = formFor("grades.addGradeColumn", ["title", "pointsMax", "categoryId", "posted"], {
  counts: "boolean",
});

type Book = ReadOutput<"grades.getGradebook">;

interface GradeColumnDialogProps {
  readonly courseId: string;
  /** Null for a new column. */
  readonly column?: Book["columns"][number] | null;
  readonly onClose: () => void;
}

export function GradeColumnDialog({ courseId, column = null, onClose }: GradeColumnDialogProps) {
  const add = useCommand("grades.addGradeColumn");
  const update = useCommand("grades.updateGradeColumn");
  const remove = useCommand("grades.removeGradeColumn");
  const isOwn = column?.assignmentId == null;
  const [maximum, setMaximum] = useState(String(column?.pointsMax ?? 10));
  const [scales, setScales] = useState(true);
  const [chosen, choose] = useState<Replaces>();
  const replaces = chosen === undefined ? (column?.replaces ?? null) : chosen;
  const asksToScale = useCourse().mayManage && column !== null && canScale(column.pointsMax, maximum);

  async function save({ title, pointsMax, counts, ...values }: ValuesOf<typeof form>, key: string) {
    const own = isOwn ? { title, pointsMax, ...(asksToScale && { scalesGrades: scales }) } : {};
    const changes = { counts, ...values, ...own, ...(chosen !== undefined && { replaces }) };
    if (column === null) await add.run({ courseId, title, pointsMax, ...values }, key);
    else await update.run({ courseId, columnId: column.columnId, ...changes }, key);
    onClose();
    toast(text(column === null ? "column.added" : "column.saved"));
  }

  return (
    <Dialog
      title={column === null ? text("column.add") : text("column.edit", { column: column.title })}
      isOpen={true}
      onClose={onClose}
    >
      <ErrorNotice error={remove.error} />
      <Form form={form} draft={`grade-column:${column?.columnId ?? `new:${courseId}`}`} onSubmit={save}>
        {({ isPending }) => (
          <>
            {isOwn && (
              <>
                <TextField
                  {...form.field("title")}
                  label={text("name")}
                  defaultValue={column?.title ?? ""}
                  hint={text("column.nameHint")}
                  autoFocus
                />
                <NumberField
                  {...form.field("pointsMax")}
                  label={text("column.pointsMax")}
                  value={maximum}
                  onChange={setMaximum}
                  hint={text("column.pointsHint")}
                />
                {asksToScale && (
                  <ScaleChoice
                    before={column.pointsMax}
                    typed={maximum}
                    scales={scales}
                    onChange={setScales}
                  />
                )}
              </>
            )}
            {replaces?.rule !== "make_up" && (
              <CategoryField
                {...form.field("categoryId")}
                courseId={courseId}
                activityId={column?.columnId}
              />
            )}
            <Checkbox {...form.field("posted")} defaultSelected={column?.posted ?? true}>
              {text("column.onGradesPage")}
            </Checkbox>
            {column?.work && <p className="faint">{text("column.postedHint")}</p>}
            {column !== null && (
              <>
                <Checkbox {...form.field("counts")} defaultSelected={column.counts}>
                  {text("column.counts")}
                </Checkbox>
                <ReplacesField
                  courseId={courseId}
                  activityId={column.columnId}
                  value={replaces}
                  onChange={choose}
                />
              </>
            )}
            <div className="dialog-actions">
              {column !== null && isOwn && (
                <Button
                  look="quiet"
                  isPending={remove.isPending}
                  onPress={() =>
                    void remove.run({ courseId, columnId: column.columnId }).then(
                      () => {
                        onClose();
                        toast(text("column.removed"));
                      },
                      () => undefined,
                    )
                  }
                >
                  {text("column.remove")}
                </Button>
              )}
              <Button onPress={onClose}>{text("cancel")}</Button>
              <Button type="submit" look="primary" isPending={isPending}>
                {text(column === null ? "column.add" : "column.save")}
              </Button>
            </div>
          </>
        )}
      </Form>
    </Dialog>
  );
}
