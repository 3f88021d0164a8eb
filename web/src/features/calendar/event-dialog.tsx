/** Creates an event, once or weekly, or edits one. */
import { useState } from "react";
import { numberIn } from "../../../../src/base/typed-number.ts";
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand } from "../../client/data.ts";
import { useDefaultAssignTo } from "../../shared/assign/default-assign-to.ts";
import { NoVideoNotice } from "../../shared/course/no-video.tsx";
import { CourseDateField } from "../../shared/dates/course-date-field.tsx";
import { instantOf } from "../../shared/dates/course-time.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { Checkbox, Select } from "../../ui/forms/choices.tsx";
import { DialogActions } from "../../ui/forms/dialog-actions.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { Form } from "../../ui/forms/form.tsx";
import { NumberField } from "../../ui/forms/number-field.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import "./messages.ts";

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
  const { item, isOpen, onClose } = props;
  return (
    <Dialog
      title={item === null ? text("calendar.add") : text("calendar.editTitle", { title: item.title })}
      isOpen={isOpen}
      onClose={onClose}
    >
      <EventForm {...props} />
    </Dialog>
  );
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

  async function save(fields: Readonly<Record<string, string>>, key: string) {
    const what = {
      title: fields.title ?? "",
      place: fields.place ?? "",
      note: fields.note ?? "",
      startsAt: instantOf(fields.startsAt ?? "", timeZone, item?.startsAt) ?? 0,
      endsAt: instantOf(fields.endsAt ?? "", timeZone, item?.endsAt) ?? 0,
    };
    const { place, note: description, ...meeting } = what;
    const weeks = numberIn(fields.weeks ?? "1");
    if (isLive) await createClass({ courseId, ...meeting, description, weeks, ...assigned }, key);
    else if (item === null) await create({ courseId, ...what, weeks }, key);
    else await update({ eventId: item.subjectId, version: item.version, ...what }, key);
    onClose();
    toast(text(item === null ? "calendar.added" : "calendar.changed"));
  }

  return (
    <Form draft={`event:${item?.subjectId ?? "new"}`} version={item?.version} onSubmit={save}>
      {({ isPending }) => (
        <>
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
          <TextField
            label={text("title")}
            name="title"
            maxLength={200}
            defaultValue={item?.title ?? ""}
            isRequired
            autoFocus
          />
          {item === null && (
            <Checkbox name="isLive" isSelected={isLive} onChange={setLive}>
              {text("calendar.isLive")}
            </Checkbox>
          )}
          {isLive && <NoVideoNotice courseId={courseId} />}
          {!isLive && (
            <TextField
              label={text("calendar.place")}
              name="place"
              maxLength={200}
              defaultValue={item?.place ?? ""}
            />
          )}
          <CourseDateField
            label={text("calendar.starts")}
            name="startsAt"
            at={item?.startsAt ?? instantOf(day === null ? "" : `${day}T10:00`, timeZone)}
            timeZone={timeZone}
            isRequired
          />
          <CourseDateField
            label={text("calendar.ends")}
            name="endsAt"
            at={item?.endsAt ?? instantOf(day === null ? "" : `${day}T11:00`, timeZone)}
            timeZone={timeZone}
            isRequired
          />
          {item === null && (
            <NumberField
              label={text("calendar.weeks")}
              name="weeks"
              min={1}
              max={53}
              defaultValue="1"
              hint={text("calendar.weeksHint")}
              isRequired
            />
          )}
          <TextField
            label={text("calendar.note")}
            name="note"
            rows={3}
            maxLength={4_000}
            defaultValue={item?.note ?? ""}
          />
          <DialogActions isPending={isPending} onCancel={onClose} />
        </>
      )}
    </Form>
  );
}
