/** Ways to add assignees: by a student's name, and from other work. */
import { useState } from "react";
import { read } from "../../client/client.ts";
import { useRead } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { Select } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { ErrorNotice } from "../../ui/notice.tsx";
import { useSettled } from "../../ui/settled.ts";
import { text } from "../../ui/text.ts";
import type { AssignTo } from "./assignees.ts";
import "./messages.ts";

const shownMax = 6;

export function AddStudent({
  courseId,
  onAdd,
}: {
  readonly courseId: string;
  readonly onAdd: (student: { id: string; name: string }) => void;
}) {
  const [typed, setTyped] = useState("");
  const search = useSettled(typed.trim());
  const found = useRead(
    "courses.listEnrollments",
    { courseId, role: "student", search, limit: shownMax },
    { enabled: search !== "" },
  ).data;
  return (
    <>
      <TextField
        label={text("assign.addStudent")}
        type="search"
        autoComplete="off"
        value={typed}
        onChange={setTyped}
        // Enter would send the form before the student is added.
        onKeyDown={(event) => (event.key === "Enter" ? event.preventDefault() : event.continuePropagation())}
      />
      <div className="row" role="status">
        {found?.items.length === 0 && <p className="soft">{text("assign.noStudent")}</p>}
        {found?.items.map(({ personId: id, name }) => (
          <Button key={id} icon="plus" onPress={() => onAdd({ id, name })}>
            {name}
          </Button>
        ))}
      </div>
    </>
  );
}

/** Labs meet at the same times every week, so last week's dates are the quickest start. */
export function CopyFrom({
  courseId,
  onCopy,
}: {
  readonly courseId: string;
  readonly onCopy: (value: AssignTo) => void;
}) {
  const [chosen, setChosen] = useState("");
  const [error, setError] = useState<unknown>(null);
  const activities = useRead("materials.listActivities", { courseId }).data?.items ?? [];
  async function copy(activityId: string) {
    setChosen(activityId);
    setError(null);
    const source = await read("courses.getAssignTo", { courseId, activityId, withMainDates: true });
    onCopy({
      ...source,
      assignees: source.assignees.filter(({ kind, name }) => kind === "section" && name !== null),
    });
  }
  if (activities.length === 0) return null;
  return (
    <>
      <Select
        label={text("assign.copyFrom")}
        options={activities.map(({ id, title }) => ({ value: id, label: title }))}
        value={chosen}
        onChange={(id) => void copy(id).catch(setError)}
      />
      <ErrorNotice error={error} />
    </>
  );
}
