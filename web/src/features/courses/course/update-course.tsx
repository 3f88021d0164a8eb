/** Edits a course. If someone else has changed the same fields, people choose whose version to keep. */

import { useState } from "react";
import { CallError, read } from "../../../client/client.ts";
import type { Course } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { changedFields, contestedFields } from "../../../ui/forms/changed-fields.ts";
import { Select } from "../../../ui/forms/choices.tsx";
import { ConflictNotice } from "../../../ui/forms/conflict-notice.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form, notSent } from "../../../ui/forms/form.tsx";
import { languageOptions } from "../../../ui/language-names.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../course-pages.css";
import "../messages.ts";

type Fields = Pick<Course, "title" | "code" | "term" | "summary" | "timeZone" | "language">;

export interface UpdateCourseDialogProps {
  readonly course: Course;
  readonly isOpen: boolean;
  readonly onClose: () => void;
}

export function UpdateCourseDialog({ course, isOpen, onClose }: UpdateCourseDialogProps) {
  return (
    <Dialog title={text("course.edit")} isOpen={isOpen} onClose={onClose}>
      <CourseForm course={course} onClose={onClose} />
    </Dialog>
  );
}

function CourseForm({ course, onClose }: { readonly course: Course; readonly onClose: () => void }) {
  const { run } = useCommand("courses.updateCourse");
  // Only changed fields are sent, so that other people's changes to the rest are kept.
  const [begun, setBegun] = useState(course);
  const [values, setValues] = useState<Fields>(() => fieldsOf(course));
  const [theirs, setTheirs] = useState<Theirs | null>(null);

  async function save(_fields: unknown, key: string) {
    const changes = changedFields(values, begun);
    const { courseId, version } = begun;
    try {
      await run({ courseId, version, ...changes }, key);
    } catch (error) {
      if (!(error instanceof CallError) || error.code !== "stale_version") throw error;
      const now = await read("courses.getCourse", { courseId });
      const contested = contestedFields(changes, begun, now);
      if (contested.length > 0) {
        setTheirs({ message: error.message, contested });
        setValues({ ...fieldsOf(now), ...changes });
        setBegun(now);
        return notSent;
      }
      await run({ courseId, version: now.version, ...changes });
    }
    onClose();
    toast(text("course.saved"));
    return undefined;
  }

  function takeTheirs() {
    setValues(fieldsOf(begun));
    setTheirs(null);
  }

  const field = (name: Exclude<keyof Fields, "language">) => ({
    name,
    value: values[name],
    onChange: (value: string) => setValues((before) => ({ ...before, [name]: value })),
  });
  return (
    <Form draft={`course:${course.courseId}`} version={begun.version} onSubmit={save}>
      {({ isPending }) => (
        <>
          {theirs !== null && (
            <Conflict
              theirs={theirs}
              course={begun}
              onKeepMine={() => setTheirs(null)}
              onUseTheirs={takeTheirs}
            />
          )}
          <TextField label={text("title")} {...field("title")} maxLength={200} isRequired />
          <div className="field-row">
            <TextField label={text("courses.code")} {...field("code")} maxLength={32} isRequired />
            <TextField label={text("courses.term")} {...field("term")} maxLength={40} isRequired />
          </div>
          <RichTextField label={text("description")} {...field("summary")} rows={5} maxLength={4000} />
          <TextField
            label={text("timeZone")}
            hint={text("settings.timeZoneHint")}
            {...field("timeZone")}
            maxLength={64}
            isRequired
          />
          <Select
            label={text("settings.language")}
            name="language"
            options={languageOptions()}
            value={values.language}
            onChange={(language) => setValues((before) => ({ ...before, language }))}
          />
          <p className="field-hint">{text("settings.languageHint")}</p>
          <div className="dialog-actions">
            <Button onPress={onClose}>{text("cancel")}</Button>
            <Button type="submit" look="primary" isPending={isPending} isDisabled={theirs !== null}>
              {text("save")}
            </Button>
          </div>
        </>
      )}
    </Form>
  );
}

interface Theirs {
  readonly message: string;
  /** The fields that both have changed. */
  readonly contested: readonly (keyof Fields)[];
}

interface ConflictProps {
  readonly theirs: Theirs;
  readonly course: Course;
  readonly onKeepMine: () => void;
  readonly onUseTheirs: () => void;
}

/** The other person's changes, with a choice between the two versions. */
function Conflict({ theirs, course, onKeepMine, onUseTheirs }: ConflictProps) {
  const labels = {
    title: text("title"),
    code: text("courses.code"),
    term: text("courses.term"),
    summary: text("description"),
    timeZone: text("timeZone"),
    language: text("settings.language"),
  };
  return (
    <ConflictNotice title={text("course.changedTitle")} onKeepMine={onKeepMine} onUseTheirs={onUseTheirs}>
      <p>{theirs.message}</p>
      <p>{text("course.changedHint")}</p>
      <dl className="facts">
        {theirs.contested.map((name) => (
          <div key={name} className="contents">
            <dt>{labels[name]}</dt>
            <dd className="preserve">{course[name] === "" ? "–" : course[name]}</dd>
          </div>
        ))}
      </dl>
    </ConflictNotice>
  );
}

function fieldsOf({ title, code, term, summary, timeZone, language }: Course): Fields {
  return { title, code, term, summary, timeZone, language };
}
