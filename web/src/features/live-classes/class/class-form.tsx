/** Schedules a class, or edits one. */

import { useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { minuteMs } from "../../../../../src/base/time-units.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { AssignToField } from "../../../shared/assign/assign-to.tsx";
import { NoVideoNotice } from "../../../shared/course/no-video.tsx";
import { CourseDateField } from "../../../shared/dates/course-date-field.tsx";
import type { NewWorkProps } from "../../../shared/feature.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { Segments } from "../../../ui/segments.tsx";
import { text } from "../../../ui/text.ts";
import { classesPath, classPath, type ListedClass } from "../classes.ts";

const form = formFor(
  "live-classes.createClass",
  ["title", "startsAt", "weeks", "assignTo", "description", "meetingUrl"],
  { minutes: "number" },
);

const quarterHourMs = 15 * minuteMs;

interface ClassFormProps {
  readonly courseId: string;
  /** Null for a new class. */
  readonly edited: ListedClass | null;
  /** For a class in a room that is only there for its roll call. */
  readonly isRollCall?: boolean;
  readonly onClose: () => void;
}

export function NewRollCall({ courseId, onClose }: NewWorkProps) {
  return <ClassForm courseId={courseId} edited={null} isRollCall onClose={onClose} />;
}

export function ClassForm({ courseId, edited, isRollCall = false, onClose }: ClassFormProps) {
  const { history } = useRouter();
  const create = useCommand("live-classes.createClass");
  const update = useCommand("live-classes.updateClass");
  const [soon] = useState(() => Math.ceil(Date.now() / quarterHourMs) * quarterHourMs);
  const [where, setWhere] = useState<"online" | "room">(isRollCall || edited?.isInRoom ? "room" : "online");
  const timeZone = useRead("courses.getCourse", { courseId }).data?.timeZone;
  if (timeZone === undefined) return null;

  const save = async ({ minutes, meetingUrl = "", ...values }: ValuesOf<typeof form>, key: string) => {
    const details = {
      ...values,
      meetingUrl,
      isInRoom: where === "room",
      endsAt: values.startsAt + minutes * minuteMs,
    };
    if (edited !== null)
      return update.run({ classId: edited.classId, version: edited.version, ...details }, key);
    const { items } = await create.run({ courseId, ...details }, key);
    if (items[0] !== undefined && items.length === 1) history.push(classPath(items[0]));
    // Roll calls are only listed under Work once attendance is graded.
    else if (isRollCall) history.push(classesPath(courseId));
    return items;
  };

  return (
    <FormDialog
      form={form}
      title={text(
        isRollCall ? "live-classes.newRollCall" : edited === null ? "live-classes.new" : "live-classes.edit",
      )}
      submitLabel={text(edited === null ? "live-classes.schedule" : "save")}
      draft={`class:${edited?.classId ?? `new:${courseId}`}`}
      onClose={onClose}
      onSubmit={save}
    >
      <TextField
        {...form.field("title")}
        label={text("title")}
        defaultValue={edited?.title ?? ""}
        autoFocus
      />
      {!isRollCall && (edited === null || edited.state === "scheduled") && (
        <Segments
          label={text("live-classes.where")}
          options={(["online", "room"] as const).map((value) => ({
            value,
            label: text(`live-classes.where.${value}`),
          }))}
          value={where}
          onChange={setWhere}
        />
      )}
      <CourseDateField
        {...form.field("startsAt")}
        label={text("live-classes.starts")}
        at={edited?.startsAt ?? soon}
        timeZone={timeZone}
      />
      <div className="field-row">
        <NumberField
          {...form.field("minutes")}
          label={text("live-classes.minutes")}
          min={1}
          max={12 * 60}
          defaultValue={String(
            edited === null ? 60 : Math.ceil((edited.endsAt - edited.startsAt) / minuteMs),
          )}
          isRequired
        />
        {edited === null && (
          <NumberField
            {...form.field("weeks")}
            label={text("live-classes.weeks")}
            hint={text("live-classes.weeksHint")}
            defaultValue="1"
          />
        )}
      </div>
      <AssignToField
        {...form.field("assignTo")}
        courseId={courseId}
        activityId={edited?.classId}
        dates={edited === null ? ["opensAt"] : []}
      />
      <TextField
        {...form.field("description")}
        label={text("live-classes.description")}
        rows={3}
        defaultValue={edited?.description ?? ""}
      />
      {where === "online" && <NoVideoNotice courseId={courseId} />}
      {where === "online" && (
        <TextField
          {...form.field("meetingUrl")}
          label={text("live-classes.meetingUrl")}
          hint={text("live-classes.meetingUrlHint")}
          inputMode="url"
          defaultValue={edited?.meetingUrl ?? ""}
        />
      )}
    </FormDialog>
  );
}
