import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { useMe } from "../../../app/frame/me.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { ownTimeText } from "../../../shared/dates/own-time.ts";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { TimeZoneSelect } from "../../../ui/forms/time-zone-select.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../messages.ts";

const form = formFor("courses.createCourse", ["title", "code", "term", "summary", "teaches"], {
  draft: "boolean",
});

export interface CreateCourseDialogProps {
  readonly isOpen: boolean;
  readonly onClose: () => void;
  /** The default term, usually that of the newest course. */
  readonly term: string;
  /** For a school's first course. */
  readonly isFirst?: boolean;
}

export function CreateCourseDialog({ isOpen, onClose, term, isFirst = false }: CreateCourseDialogProps) {
  const { run } = useCommand("courses.createCourse");
  const isAdmin = useMe().roles.includes("admin");
  const navigate = useNavigate();
  const schoolZone = useRead("identity.getSchool", {}, { enabled: isOpen }).data?.timeZone;
  const [timeZone, setTimeZone] = useState<string | null>(null);

  async function create({ draft, teaches, ...values }: ValuesOf<typeof form>, key: string) {
    const course = await run(
      { ...values, teaches: teaches || !isAdmin, published: !draft, ...(timeZone && { timeZone }) },
      key,
    );
    toast(text("courses.created"));
    // The course's home page says what to do next, and warns if no one teaches the course.
    const to = isFirst || course.myRole === null ? "/courses/$courseId/home" : "/courses/$courseId";
    await navigate({ to, params: { courseId: course.courseId } });
  }

  return (
    <FormDialog
      form={form}
      title={text("courses.create")}
      isOpen={isOpen}
      onClose={onClose}
      submitLabel={text("courses.create")}
      draft="new-course"
      onSubmit={create}
    >
      <TextField {...form.field("title")} label={text("title")} autoFocus />
      <div className="field-row">
        <TextField {...form.field("code")} label={text("courses.code")} hint={text("courses.codeHint")} />
        <TextField
          {...form.field("term")}
          label={text("courses.term")}
          hint={text("courses.termHint")}
          defaultValue={term}
        />
      </div>
      {schoolZone !== undefined && ownTimeText(Date.now(), schoolZone) !== null && (
        <TimeZoneSelect label={text("timeZone")} value={timeZone ?? schoolZone} onChange={setTimeZone} />
      )}
      <RichTextField {...form.field("summary")} label={text("description")} rows={4} />
      {isAdmin && (
        <Checkbox {...form.field("teaches")} defaultSelected>
          {text("courses.iTeach")}
        </Checkbox>
      )}
      <Checkbox {...form.field("draft")}>{text("courses.asDraft")}</Checkbox>
    </FormDialog>
  );
}
