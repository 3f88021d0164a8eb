/** Schedules a class, or edits one. */
import { useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { minuteMs } from "../../../../../src/base/time-units.ts";
import { numberIn } from "../../../../../src/base/typed-number.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { AssignToField, assignToIn } from "../../../shared/assign/assign-to.tsx";
import { NoVideoNotice } from "../../../shared/course/no-video.tsx";
import { CourseDateField } from "../../../shared/dates/course-date-field.tsx";
import { instantOf } from "../../../shared/dates/course-time.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { Segments } from "../../../ui/segments.tsx";
import { text } from "../../../ui/text.ts";
import { classPath, type ListedClass } from "../classes.ts";

const quarterHourMs = 15 * minuteMs;

interface ClassFormProps {
  readonly courseId: string;
  /** Null for a new class. */
  readonly edited: ListedClass | null;
  readonly onClose: () => void;
}

export function ClassForm({ courseId, edited, onClose }: ClassFormProps) {
  const { history } = useRouter();
  const create = useCommand("live-classes.createClass");
  const update = useCommand("live-classes.updateClass");
  const [soon] = useState(() => Math.ceil(Date.now() / quarterHourMs) * quarterHourMs);
  const [where, setWhere] = useState<"online" | "room">(edited?.isInRoom ? "room" : "online");
  const timeZone = useRead("courses.getCourse", { courseId }).data?.timeZone;
  if (timeZone === undefined) return null;

  const save = async (fields: Readonly<Record<string, string>>, key: string) => {
    const startsAt = instantOf(fields.startsAt ?? "", timeZone, edited?.startsAt) ?? 0;
    const details = {
      title: fields.title ?? "",
      description: fields.description ?? "",
      meetingUrl: fields.meetingUrl ?? "",
      ...assignToIn(fields),
      isInRoom: where === "room",
      startsAt,
      endsAt: startsAt + numberIn(fields.minutes ?? "") * minuteMs,
    };
    if (edited !== null)
      return update.run({ classId: edited.classId, version: edited.version, ...details }, key);
    const { items } = await create.run({ courseId, ...details, weeks: numberIn(fields.weeks ?? "1") }, key);
    if (items[0] !== undefined && items.length === 1) history.push(classPath(items[0]));
    return items;
  };

  return (
    <FormDialog
      title={text(edited === null ? "live-classes.new" : "live-classes.edit")}
      submitLabel={text(edited === null ? "live-classes.schedule" : "save")}
      draft={`class:${edited?.classId ?? `new:${courseId}`}`}
      onClose={onClose}
      onSubmit={save}
    >
      <TextField
        label={text("title")}
        name="title"
        maxLength={200}
        defaultValue={edited?.title ?? ""}
        isRequired
        autoFocus
      />
      {(edited === null || edited.state === "scheduled") && (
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
        label={text("live-classes.starts")}
        name="startsAt"
        at={edited?.startsAt ?? soon}
        timeZone={timeZone}
        isRequired
      />
      <div className="field-row">
        <NumberField
          label={text("live-classes.minutes")}
          name="minutes"
          min={1}
          max={12 * 60}
          defaultValue={String(
            edited === null ? 60 : Math.ceil((edited.endsAt - edited.startsAt) / minuteMs),
          )}
          isRequired
        />
        {edited === null && (
          <NumberField
            label={text("live-classes.weeks")}
            hint={text("live-classes.weeksHint")}
            name="weeks"
            min={1}
            max={53}
            defaultValue="1"
            isRequired
          />
        )}
      </div>
      <AssignToField
        courseId={courseId}
        activityId={edited?.classId}
        dates={edited === null ? ["opensAt"] : []}
      />
      <TextField
        label={text("live-classes.description")}
        name="description"
        rows={3}
        maxLength={4_000}
        defaultValue={edited?.description ?? ""}
      />
      {where === "online" && <NoVideoNotice courseId={courseId} />}
      {where === "online" && (
        <TextField
          label={text("live-classes.meetingUrl")}
          hint={text("live-classes.meetingUrlHint")}
          name="meetingUrl"
          inputMode="url"
          defaultValue={edited?.meetingUrl ?? ""}
        />
      )}
    </FormDialog>
  );
}
