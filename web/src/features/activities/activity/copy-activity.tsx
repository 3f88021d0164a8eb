/** Copies an activity to another course that the person teaches, and opens the copy. */
import { useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { useCommand, usePages } from "../../../client/data.ts";
import { isOpen } from "../../../shared/course/course-context.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { useWhole } from "../../../shared/use-whole.ts";
import { Select } from "../../../ui/forms/choices.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { ActivityDialogProps } from "./update-activity.tsx";
import "../staff-messages.ts";

export function CopyActivityDialog({
  activity: { activityId, courseId, title },
  onClose,
}: ActivityDialogProps) {
  const { history } = useRouter();
  const copy = useCommand("activities.copyActivity");
  const list = usePages("courses.listCourses", {});
  useWhole(list);
  const courses = (list.data?.pages ?? [])
    .flatMap(({ items }) => items)
    .filter((course) => course.mayTeach && isOpen(course) && course.courseId !== courseId)
    .map((course) => ({ value: course.courseId, label: `${course.code} ${course.title} (${course.term})` }));
  const [picked, pick] = useState("");
  const target = courses.find(({ value }) => value === picked) ?? courses[0];

  async function copyThere(_: unknown, key: string) {
    if (target === undefined) return;
    const { path } = await copy.run({ activityId, toCourseId: target.value }, key);
    toast(text("work.copied", { course: target.label }));
    history.push(path);
  }

  return (
    <FormDialog
      title={text("work.copyTitle", { title })}
      submitLabel={text("work.copyGo")}
      canSubmit={target !== undefined}
      draft={null}
      onSubmit={copyThere}
      onClose={onClose}
    >
      {target && (
        <Select label={text("work.copyTo")} options={courses} value={target.value} onChange={pick} />
      )}
      {list.data && <p className="soft">{text(target ? "work.copyHint" : "work.copyNowhere")}</p>}
    </FormDialog>
  );
}
