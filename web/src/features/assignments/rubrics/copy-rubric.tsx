/** Copies the rubric of another assignment, from any course that the person teaches. */
import { useState } from "react";
import { usePages } from "../../../client/data.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../../../shared/grading/grading-messages.ts";

const form = formFor("assignments.copyRubric", ["takesPoints"]);

export interface CopyRubricDialogProps {
  readonly courseId: string;
  readonly assignmentId: string;
  readonly version: number;
  readonly onClose: () => void;
}

export function CopyRubricDialog(props: CopyRubricDialogProps) {
  const { assignmentId, version, onClose } = props;
  const [courseId, setCourseId] = useState(props.courseId);
  const [chosen, setChosen] = useState("");
  const courses = usePages("courses.listCourses", {});
  const list = usePages("assignments.listAssignments", { courseId });
  const taught = (courses.data?.pages ?? [])
    .flatMap(({ items }) => items)
    .filter((course) => course.mayTeach || course.courseId === props.courseId);
  const others = (list.data?.pages ?? [])
    .flatMap(({ items }) => items)
    .filter((each) => each.assignmentId !== assignmentId);
  const fromAssignmentId = others.some((each) => each.assignmentId === chosen)
    ? chosen
    : (others[0]?.assignmentId ?? "");

  return (
    <FormDialog
      form={form}
      title={text("rubric.copyTitle")}
      onClose={onClose}
      submitLabel={text("rubric.copy")}
      canSubmit={fromAssignmentId !== ""}
      draft={`copy-rubric:${assignmentId}`}
      given={{ assignmentId, fromAssignmentId, version }}
      onDone={({ state }) => toast(text(state === "current" ? "rubric.copied" : "rubric.proposed"))}
    >
      <Select
        label={text("rubric.copyCourse")}
        value={courseId}
        onChange={setCourseId}
        options={taught.map((course) => ({
          value: course.courseId,
          label: `${course.code} · ${course.title} (${course.term})`,
        }))}
      />
      {others.length === 0 ? (
        <p className="soft">{text("rubric.copyNone")}</p>
      ) : (
        <Select
          label={text("rubric.copyFrom")}
          value={fromAssignmentId}
          onChange={setChosen}
          options={others.map((each) => ({ value: each.assignmentId, label: each.title }))}
        />
      )}
      <Checkbox {...form.field("takesPoints")}>{text("rubric.copyTakesPoints")}</Checkbox>
    </FormDialog>
  );
}
