/** "Assign to" for forms and pages. The rest only loads where it's used. */
import { useState } from "react";
import { useRead } from "../../client/data.ts";
import type { FieldName } from "../../ui/forms/form-for.ts";
import { useKeptField } from "../../ui/forms/kept-field.tsx";
import { lazyPart } from "../lazy-part.ts";
import { type Assignee, type AssignTo, type DateName, everyone, isEveryone } from "./assignees.ts";
import { useOwnSections } from "./default-assign-to.ts";

const Editor = lazyPart(async () => (await import("./assign-editor.tsx")).AssignEditor);

export interface AssignToFieldProps {
  readonly name: FieldName;
  readonly courseId: string;
  /** Absent for a new activity. */
  readonly activityId?: string | undefined;
  /** The dates that can differ. `opensAt` alone is for what happens at one time, such as a class. */
  readonly dates?: readonly DateName[];
  /** Also offers it in a course without sections, for single students. */
  readonly isAlwaysShown?: boolean;
}

/** Put it in a `Form`. It only gives a value if there is something to save. */
export function AssignToField({ name, courseId, activityId, dates = [], isAlwaysShown }: AssignToFieldProps) {
  const course = useRead("courses.getCourse", { courseId }).data;
  const loaded = useRead(
    "courses.getAssignTo",
    activityId && course?.mayTeach ? { courseId, activityId } : null,
  ).data;
  const own = useOwnSections(courseId);
  const saved = activityId === undefined ? (own ?? everyone) : loaded;
  // Empty until people change something, so that the form doesn't overwrite a colleague's changes.
  const [edited, setEdited] = useState("");
  const { change, keeper } = useKeptField({ field: name, value: edited, onChange: setEdited });
  const value = edited === "" ? saved : (JSON.parse(edited) as AssignTo);
  const dateOf = (each: Assignee, date: DateName) => (dates.includes(date) ? each[date] : null);
  const sent = value?.assignees.map((each) => ({
    kind: each.kind,
    id: each.id,
    opensAt: dateOf(each, "opensAt"),
    dueAt: dateOf(each, "dueAt"),
    closesAt: dateOf(each, "closesAt"),
  }));
  return (
    <>
      {keeper}
      {(edited !== "" || (own && saved === own)) && (
        <input type="hidden" name={name} value={JSON.stringify({ ...value, assignees: sent })} />
      )}
      {course?.mayTeach &&
        value &&
        (isAlwaysShown || course.hasSections || edited !== "" || !isEveryone(value)) && (
          <Editor
            course={course}
            dates={dates}
            value={value}
            onChange={(next) => change(JSON.stringify(next))}
          />
        )}
    </>
  );
}
