/** Edits a course. If someone else has changed the same fields, people choose whose version to keep. */

import { useState } from "react";
import { CallError, read } from "../../../client/client.ts";
import type { Course } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { changedFields, contestedFields } from "../../../ui/forms/changed-fields.ts";
import { Select } from "../../../ui/forms/choices.tsx";
import { ConflictNotice } from "../../../ui/forms/conflict-notice.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { notSent } from "../../../ui/forms/form.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { languageOptions } from "../../../ui/language-names.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../course-pages.css";
import "../messages.ts";

const form = formFor("courses.updateCourse", ["title", "code", "term", "summary", "timeZone", "language"]);

type Fields = Pick<Course, "title" | "code" | "term" | "summary" | "timeZone" | "language">;

export interface UpdateCourseDialogProps {
  readonly course: Course;
  readonly isOpen: boolean;
  readonly onClose: () => void;
}

export function UpdateCourseDialog({ course, isOpen, onClose }: UpdateCourseDialogProps) {
  return isOpen && <CourseForm course={course} onClose={onClose} />;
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
    toast(text("course.saved"));
    return undefined;
  }

  function takeTheirs() {
    setValues(fieldsOf(begun));
    setTheirs(null);
  }

  const field = (name: Exclude<keyof Fields, "language">) => ({
    ...form.field(name),
    value: values[name],
    onChange: (value: string) => setValues((before) => ({ ...before, [name]: value })),
  });
  return (
    <FormDialog
      title={text("course.edit")}
      onClose={onClose}
      canSubmit={theirs === null}
      draft={`course:${course.courseId}`}
      version={begun.version}
      onSubmit={save}
    >
      {theirs !== null && (
        <Conflict
          theirs={theirs}
          course={begun}
          onKeepMine={() => setTheirs(null)}
          onUseTheirs={takeTheirs}
        />
      )}
      <TextField label={text("title")} {...field("title")} />
      <div className="field-row">
        <TextField label={text("courses.code")} {...field("code")} />
        <TextField label={text("courses.term")} {...field("term")} />
      </div>
      <RichTextField label={text("description")} {...field("summary")} rows={5} />
      <TextField label={text("timeZone")} hint={text("settings.timeZoneHint")} {...field("timeZone")} />
      <Select
        {...form.field("language")}
        label={text("settings.language")}
        options={languageOptions()}
        value={values.language}
        onChange={(language) => setValues((before) => ({ ...before, language }))}
      />
      <p className="field-hint">{text("settings.languageHint")}</p>
    </FormDialog>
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
