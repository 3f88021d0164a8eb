/** The questions and criteria that test a skill, or that fit none, and moving them to another skill. */
import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { usePages } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Button } from "../../../ui/button.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { Folded } from "../../../ui/folded.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { MappedSkill } from "./skill-dialog.tsx";

const form = formFor("skills.setTaskSkill", ["skillId"]);

type Task = ReadOutput<"skills.listSkillTasks">["items"][number];

interface SkillTasksProps {
  readonly skills: readonly MappedSkill[];
  /** Without a skill, the list shows the questions and criteria that test no skill. */
  readonly skillId?: string | undefined;
}

const noSkill = "";

export function UnmatchedTasks({ skills }: Pick<SkillTasksProps, "skills">) {
  return (
    <Folded id="unmatched" title={text("skills.unmatched")}>
      <p className="soft">{text("skills.unmatchedHint")}</p>
      <SkillTasks skills={skills} />
    </Folded>
  );
}

export function SkillTasks({ skills, skillId }: SkillTasksProps) {
  const { courseId } = useCourse();
  const tasks = usePages(
    "skills.listSkillTasks",
    skillId === undefined ? { courseId } : { courseId, skillId },
  );
  const [moving, setMoving] = useState<Task | null>(null);
  return (
    <>
      <Paged of={tasks}>
        {(items) =>
          items.length === 0 ? (
            <p className="faint">{text(skillId === undefined ? "skills.allMatched" : "skills.noTasks")}</p>
          ) : (
            <ul className="list">
              {items.map((task) => (
                <li key={task.taskId}>
                  <span className="grow">{task.title}</span>
                  {task.kind === "criterion" && <Badge>{text("skills.criterion")}</Badge>}
                  {task.isManual && <Badge>{text("skills.chosenByHand")}</Badge>}
                  <IfOpen>
                    <Button
                      look="quiet"
                      aria-label={text("skills.moveOne", { title: task.title })}
                      onPress={() => setMoving(task)}
                    >
                      {text("skills.move")}
                    </Button>
                  </IfOpen>
                </li>
              ))}
            </ul>
          )
        }
      </Paged>
      {moving !== null && (
        <MoveDialog skills={skills} skillId={skillId} task={moving} onClose={() => setMoving(null)} />
      )}
    </>
  );
}

function MoveDialog({
  skills,
  skillId = noSkill,
  task: { taskId, title },
  onClose,
}: SkillTasksProps & { readonly task: Task; readonly onClose: () => void }) {
  const { courseId } = useCourse();

  return (
    <FormDialog
      form={form}
      title={text("skills.moveTitle")}
      draft={`skill-of:${taskId}`}
      given={{ courseId, taskId }}
      onDone={() => toast(text("skills.moved"))}
      onClose={onClose}
    >
      <p>{title}</p>
      <Select
        {...form.field("skillId")}
        label={text("skills.skill")}
        options={[
          { value: noSkill, label: text("skills.noSkill") },
          ...skills.map((skill) => ({ value: skill.skillId, label: skill.title })),
        ]}
        defaultValue={skillId}
      />
      <p className="field-hint">{text("skills.moveHint")}</p>
    </FormDialog>
  );
}
