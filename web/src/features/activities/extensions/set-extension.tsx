/** Gives a student or group more time. The form starts with what they already have. */
import { Fragment } from "react";
import type { Activity, Extension } from "../../../client/contract.ts";
import { usePages, useRead } from "../../../client/data.ts";
import { CourseDateField } from "../../../shared/dates/course-date-field.tsx";
import { fullDateTimeIn } from "../../../shared/dates/course-dates.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { useWhole } from "../../../shared/use-whole.ts";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../staff-messages.ts";

const form = formFor("activities.setExtension", [
  "opensAt",
  "dueAt",
  "closesAt",
  "timeFactor",
  "extraMinutes",
  "extraAttempts",
  "extraLateDays",
  "reason",
]);

const dateNames = ["opensAt", "dueAt", "closesAt"] as const;
const amounts = ["timeFactor", "extraMinutes", "extraAttempts"] as const;

/** Who gets more time, and for what. */
export type Target = Pick<Extension, "activityId" | "studentId" | "groupId" | "name">;

interface ExtensionDialogProps {
  readonly courseId: string;
  readonly target: Target;
  readonly onClose: () => void;
}

export function ExtensionDialog({ courseId, target, onClose }: ExtensionDialogProps) {
  const { activityId, studentId, groupId, name } = target;
  const student = studentId === null ? {} : { studentId };
  const owner = groupId === null ? student : { groupId };
  const found = useRead("activities.getActivity", activityId === null ? null : { activityId });
  const list = usePages("activities.listExtensions", {
    courseId,
    ...student,
    ...(activityId && { activityId }),
  });
  useWhole(list);
  const activity = found.data;
  if (list.data === undefined || list.hasNextPage || (activityId !== null && activity === undefined))
    return <ErrorNotice error={list.error ?? found.error} />;
  const own = list.data.pages
    .flatMap(({ items }) => items)
    .find(
      (each) => each.activityId === activityId && each.studentId === studentId && each.groupId === groupId,
    );
  const parts: Activity["can"]["extension"] = activity?.can.extension ?? [...amounts];

  function confirm({ warnings }: { readonly warnings: readonly string[] }) {
    const saved = text("extensions.saved", { name });
    if (warnings.length === 0) toast(saved);
    else toast(`${saved}. ${warnings.join(" ")}`, undefined, { stays: true });
  }

  return (
    <FormDialog
      form={form}
      key={own?.version}
      title={text("extensions.title", { name })}
      draft={`extension:${activityId ?? courseId}:${studentId ?? groupId}`}
      given={{ courseId, activityId, ...owner }}
      onDone={confirm}
      onClose={onClose}
    >
      {activity ? (
        <CurrentDates activity={activity} owner={owner} />
      ) : (
        <p className="soft">{text("extensions.wholeCourseHint")}</p>
      )}
      <div className="field-row">
        {activity &&
          dateNames
            .filter((part) => parts.includes(part))
            .map((part) => (
              <CourseDateField
                key={part}
                {...form.field(part)}
                label={text(`extensions.${part}`)}
                at={own?.[part] ?? null}
                timeZone={activity.timeZone}
              />
            ))}
        {amounts
          .filter((part) => parts.includes(part))
          .map((part) => (
            <NumberField
              key={part}
              {...form.field(part)}
              {...(part === "timeFactor" && { hint: text("extensions.factorHint") })}
              label={text(`extensions.${part}`)}
              defaultValue={String(own?.[part] || "")}
              isRequired={false}
            />
          ))}
        {!activity && (
          <NumberField
            {...form.field("extraLateDays")}
            label={text("extensions.extraLateDays")}
            defaultValue={String(own?.extraLateDays || "")}
            isRequired={false}
          />
        )}
      </div>
      {/* The reason for extra time in a quiz is often medical, so it isn't kept. */}
      {!parts.includes("timeFactor") && (
        <TextField
          {...form.field("reason")}
          label={text("reason")}
          hint={text("onlyStaff")}
          defaultValue={own?.reason ?? ""}
          isRequired={false}
        />
      )}
    </FormDialog>
  );
}

interface CurrentDatesProps {
  readonly activity: Activity;
  readonly owner: { readonly studentId?: string; readonly groupId?: string };
}

/** A student's section can have later dates than the activity itself. */
function CurrentDates({ activity: { activityId, title, timeZone, can }, owner }: CurrentDatesProps) {
  const dates = useRead("activities.getStudentDates", { activityId, ...owner }).data;
  const shown = dateNames.flatMap((name) => {
    const at = dates?.[name] ?? null;
    return at === null || !can.extension.includes(name) ? [] : [{ name, at }];
  });
  return (
    <div className="card stack-tight">
      <p className="item-title">{title}</p>
      {dates && (
        <p className="faint">{text(shown.length > 0 ? "extensions.current" : "extensions.noDates")}</p>
      )}
      {shown.length > 0 && (
        <dl className="facts">
          {shown.map(({ name, at }) => (
            <Fragment key={name}>
              <dt>{text(`work.date.${name}`)}</dt>
              <dd>{fullDateTimeIn(at, timeZone)}</dd>
            </Fragment>
          ))}
        </dl>
      )}
    </div>
  );
}
