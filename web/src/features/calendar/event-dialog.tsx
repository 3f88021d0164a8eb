/** Creates an event, once or weekly, or edits one. */
import { useState } from "react";
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand } from "../../client/data.ts";
import { useDefaultAssignTo } from "../../shared/assign/default-assign-to.ts";
import { NoVideoNotice } from "../../shared/course/no-video.tsx";
import { CourseDateField } from "../../shared/dates/course-date-field.tsx";
import { instantOf } from "../../shared/dates/course-time.ts";
import { FormDialog } from "../../shared/form-dialog.tsx";
import { Checkbox, Select } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { formFor, type ValuesOf } from "../../ui/forms/form-for.ts";
import { NumberField } from "../../ui/forms/number-field.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import "./messages.ts";

const form = formFor("calendar.createEvent", ["title", "place", "startsAt", "endsAt", "weeks", "note"], {
  isLive: "boolean",
});

type Calendar = ReadOutput<"calendar.getCalendar">;
export type Item = Calendar["items"][number];
export type CalendarCourse = Calendar["courses"][number];

export interface EventDialogProps {
  /** The courses that the person teaches. */
  readonly courses: readonly CalendarCourse[];
  /** The event to edit; null for a new one. */
  readonly item: Item | null;
  /** The day for a new event, if someone chose one. */
  readonly day: string | null;
  readonly isOpen: boolean;
  readonly onClose: () => void;
}

export function EventDialog(props: EventDialogProps) {
  return props.isOpen && <EventForm {...props} />;
}

function EventForm({ courses, item, day, onClose }: EventDialogProps) {
  const { run: create } = useCommand("calendar.createEvent");
  const { run: update } = useCommand("calendar.updateEvent");
  const { run: createClass } = useCommand("live-classes.createClass");
  const [isLive, setLive] = useState(false);
  const [chosenId, setCourseId] = useState(courses[0]?.courseId ?? "");
  const courseId = item?.courseId ?? chosenId;
  const assigned = useDefaultAssignTo(courseId);
  const timeZone = courses.find((course) => course.courseId === courseId)?.timeZone ?? "UTC";

  async function save({ isLive, ...values }: ValuesOf<typeof form>, key: string) {
    const { note: description, ...meeting } = values;
    if (isLive) await createClass({ courseId, ...meeting, description, ...assigned }, key);
    else if (item === null) await create({ courseId, ...values }, key);
    else await update({ eventId: item.subjectId, version: item.version, ...values }, key);
    toast(text(item === null ? "calendar.added" : "calendar.changed"));
  }

  return (
    <FormDialog
      form={form}
      title={item === null ? text("calendar.add") : text("calendar.editTitle", { title: item.title })}
      onClose={onClose}
      draft={`event:${item?.subjectId ?? "new"}`}
      version={item?.version}
      onSubmit={save}
    >
      {item === null && courses.length > 1 && (
        <Select
          label={text("calendar.course")}
          options={courses.map((course) => ({
            value: course.courseId,
            label: `${course.code} ${course.title}`,
          }))}
          value={courseId}
          onChange={setCourseId}
        />
      )}
      <TextField {...form.field("title")} label={text("title")} defaultValue={item?.title ?? ""} autoFocus />
      {item === null && (
        <Checkbox {...form.field("isLive")} isSelected={isLive} onChange={setLive}>
          {text("calendar.isLive")}
        </Checkbox>
      )}
      {isLive && <NoVideoNotice courseId={courseId} />}
      {!isLive && (
        <TextField {...form.field("place")} label={text("calendar.place")} defaultValue={item?.place ?? ""} />
      )}
      <CourseDateField
        {...form.field("startsAt")}
        label={text("calendar.starts")}
        at={item?.startsAt ?? instantOf(day === null ? "" : `${day}T10:00`, timeZone)}
        timeZone={timeZone}
      />
      <CourseDateField
        {...form.field("endsAt")}
        label={text("calendar.ends")}
        at={item?.endsAt ?? instantOf(day === null ? "" : `${day}T11:00`, timeZone)}
        timeZone={timeZone}
      />
      {item === null && (
        <NumberField
          {...form.field("weeks")}
          label={text("calendar.weeks")}
          defaultValue="1"
          hint={text("calendar.weeksHint")}
        />
      )}
      <TextField
        {...form.field("note")}
        label={text("calendar.note")}
        rows={3}
        defaultValue={item?.note ?? ""}
      />
    </FormDialog>
  );
}
