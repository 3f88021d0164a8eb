/** "Assign to" for forms and pages. The rest only loads where it's used. */
import { useState } from "react";
import { useRead } from "../../client/data.ts";
import { useKeptField } from "../../ui/forms/kept-field.tsx";
import { lazyPart } from "../lazy-part.ts";
import { type Assignee, type AssignTo, type DateName, everyone, isEveryone } from "./assignees.ts";
import { useOwnSections } from "./default-assign-to.ts";

const Editor = lazyPart(async () => (await import("./assign-editor.tsx")).AssignEditor);

export interface AssignToFieldProps {
  readonly courseId: string;
  /** Absent for a new activity. */
  readonly activityId?: string | undefined;
  /** The dates that can differ. `opensAt` alone is for what happens at one time, such as a class. */
  readonly dates?: readonly DateName[];
  /** Also offers it in a course without sections, for single students. */
  readonly isAlwaysShown?: boolean;
}

/** Put it in a `Form`, and read it with `assignToIn`. */
export function AssignToField({ courseId, activityId, dates = [], isAlwaysShown }: AssignToFieldProps) {
  const course = useRead("courses.getCourse", { courseId }).data;
  const enabled = activityId !== undefined && course?.mayTeach === true;
  const loaded = useRead("courses.getAssignTo", { courseId, activityId: activityId ?? "" }, { enabled }).data;
  const own = useOwnSections(courseId);
  const saved = activityId === undefined ? (own ?? everyone) : loaded;
  // Empty until people change something, so that the form doesn't overwrite a colleague's changes.
  const [edited, setEdited] = useState("");
  const { change, keeper } = useKeptField({ field: "assignTo", value: edited, onChange: setEdited });
  const value = edited === "" ? saved : (JSON.parse(edited) as AssignTo);
  const dateOf = (each: Assignee, name: DateName) => (dates.includes(name) ? each[name] : null);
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
        <input type="hidden" name="assignTo" value={JSON.stringify({ ...value, assignees: sent })} />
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

export interface AssignToInput {
  readonly assignTo?: { everyoneElse: boolean; assignees: Omit<Assignee, "name">[] };
}

/** What to add to a command's input. It's empty if nothing was changed. */
export function assignToIn({ assignTo }: Readonly<Record<string, string>>): AssignToInput {
  return assignTo === undefined ? {} : { assignTo: JSON.parse(assignTo) };
}
