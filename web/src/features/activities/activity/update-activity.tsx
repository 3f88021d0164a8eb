/** Edits what all work has. Some kinds have no other form for their dates. */
import { useState } from "react";
import type { Activity } from "../../../client/contract.ts";
import { runCommand } from "../../../client/data.ts";
import { CourseDateField } from "../../../shared/dates/course-date-field.tsx";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { CategoryField } from "../../../shared/grading/category-field.tsx";
import { floorPercentOf, LatePolicyFields } from "../../../shared/grading/late-policy-fields.tsx";
import { type Replaces, ReplacesField } from "../../../shared/grading/replaces-field.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../staff-messages.ts";

const form = formFor(
  "activities.updateActivity",
  ["title", "opensAt", "dueAt", "closesAt", "categoryId", "countsInTotal", "latePolicy", "lateUnit", "latePercent", "latePoints"],
  { latePercentMax: "number" },
);

export interface ActivityDialogProps {
  readonly activity: Activity;
  readonly onClose: () => void;
}

export function UpdateActivityDialog({ activity, onClose }: ActivityDialogProps) {
  const { activityId, courseId, version, title, timeZone, can } = activity;
  const [chosen, choose] = useState<Replaces>();
  const replaces = chosen === undefined ? activity.replaces : chosen;
  return (
    <FormDialog
      form={form}
      title={text("work.editTitle", { title })}
      draft={`activity:${activityId}`}
      version={version}
      onSubmit={async ({ latePercentMax, ...values }, key) => {
        const late = values.latePolicy && {
          lateFloorPercent: floorPercentOf(values.latePolicy, latePercentMax),
        };
        const saved = await runCommand(
          "activities.updateActivity",
          { activityId, version, ...values, ...late, ...(chosen !== undefined && { replaces }) },
          key,
        );
        toast(text("work.saved", { title: saved.title }));
      }}
      onClose={onClose}
    >
      <TextField {...form.field("title")} label={text("title")} defaultValue={title} autoFocus />
      {can.dates.map((name) => (
        <CourseDateField
          key={name}
          {...form.field(name)}
          label={text(`work.date.${name}`)}
          at={activity[name]}
          timeZone={timeZone}
        />
      ))}
      {activity.isGraded && (
        <>
          {can.acceptLateWork && <LatePolicyFields saved={activity} />}
          {replaces?.rule !== "make_up" && (
            <CategoryField {...form.field("categoryId")} courseId={courseId} activityId={activityId} />
          )}
          <Checkbox {...form.field("countsInTotal")} defaultSelected={activity.countsInTotal}>
            {text("work.counts")}
          </Checkbox>
          <ReplacesField courseId={courseId} activityId={activityId} value={replaces} onChange={choose} />
        </>
      )}
    </FormDialog>
  );
}
