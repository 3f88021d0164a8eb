/** Puts an activity at the end of a module, or takes it out of the course's contents. */
import { useState } from "react";
import { useCommand, useRead } from "../../../client/data.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { ActivityDialogProps } from "./update-activity.tsx";
import "../staff-messages.ts";

export function MoveActivityDialog({ activity, onClose }: ActivityDialogProps) {
  const { activityId, courseId, title } = activity;
  const place = useCommand("materials.placeAssignment");
  const modules = useRead("courses.getOutline", { courseId }).data?.modules ?? [];
  const [moduleId, setModuleId] = useState(activity.moduleId ?? "");
  const isWarned = activity.isPublished && activity.isInHiddenModule;

  const isDraft = modules.some((module) => module.moduleId === moduleId && module.state === "draft");
  const wouldHide = activity.isPublished && !activity.isInHiddenModule && isDraft;
  async function move(_: unknown, key: string) {
    const to = moduleId === "" ? { placed: false } : { moduleId };
    await place.run({ courseId, assignmentId: activityId, ...to, showToStudents: isWarned }, key);
    toast(text("work.moved", { title }));
  }

  return (
    <FormDialog
      title={text("work.moveTitle", { title })}
      submitLabel={text("work.moveGo")}
      canSubmit={moduleId !== (activity.moduleId ?? "")}
      draft={null}
      onSubmit={move}
      onClose={onClose}
    >
      <Select
        label={text("work.module")}
        value={moduleId}
        onChange={setModuleId}
        options={[
          { value: "", label: text("work.noModule") },
          ...modules.map((module) => ({ value: module.moduleId, label: module.title })),
        ]}
      />
      {isWarned && <Notice tone="warm">{text("work.moveShows")}</Notice>}
      {wouldHide && <Notice tone="warm">{text("work.moveHides")}</Notice>}
    </FormDialog>
  );
}
