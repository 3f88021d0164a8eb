/** The button that starts a step, then its progress, or why it stopped. */
import { type ReactNode, useState } from "react";
import { useCommand } from "../../../client/data.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { JobProgress } from "../../../shared/job.tsx";
import { Button } from "../../../ui/button.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { ModelNotice, NoModelReason, useHasChatModel } from "../../language-models/get-course-model.tsx";
import { BeforeStep, isBlocked } from "./handwriting.tsx";
import type { Task } from "./task.ts";

interface StartStepProps {
  readonly task: Task;
  readonly step: NonNullable<Task["step"]>;
  readonly label: string;
  readonly isPrimary: boolean;
  /** For steps that can use the chat model: what they do without it. */
  readonly withoutModel?: string;
  /** More buttons. */
  readonly children?: ReactNode;
}

export function StartStep({ task, step, label, isPrimary, withoutModel, children }: StartStepProps) {
  const start = useCommand("ai-grading.startStep");
  const cancel = useCommand("ai-grading.cancelStep");
  const { taskId, courseId } = task;
  const hasModel = useHasChatModel(courseId, "grade");
  const [wantsModel, setWantsModel] = useState(task.trials[0]?.model !== null);
  const { job, problem } = task.step === step ? task : { job: null, problem: null };
  const needsModel = task.handwriting !== null && step === "calibrate";
  // One button both starts and cancels, so that it keeps the focus.
  const press = () =>
    job === null
      ? start.run({ taskId, step, usesChatModel: hasModel && wantsModel })
      : cancel.run({ taskId });
  return (
    <IfOpen>
      {withoutModel !== undefined && job === null && (
        <div className="stack-tight">
          {hasModel && !needsModel && (
            <Checkbox isSelected={wantsModel} onChange={setWantsModel}>
              {text("ai.useModel")}
            </Checkbox>
          )}
          {!needsModel && (hasModel ? !wantsModel : step === "calibrate") ? (
            <p className="soft">{withoutModel}</p>
          ) : (
            <ModelNotice courseId={courseId} ability="grade" without={withoutModel} />
          )}
        </div>
      )}
      {job === null && <BeforeStep task={task} step={step} />}
      {problem !== null && (
        <Notice tone="warm" title={text("ai.stopped")}>
          <p>
            {problem === "failed" || problem === "canceled" || problem === "not_calibrated" ? (
              text(`ai.problem.${problem}`)
            ) : (
              <NoModelReason reason={problem} />
            )}
          </p>
        </Notice>
      )}
      <ErrorNotice error={start.error ?? cancel.error} />
      {job !== null && <JobProgress job={job} label={text(`ai.running.${step}`)} />}
      <div className="row">
        <Button
          look={isPrimary && job === null ? "primary" : "plain"}
          isDisabled={job === null && (isBlocked({ task, step }) || (needsModel && !hasModel))}
          isPending={start.isPending || cancel.isPending}
          onPress={() => void press().catch(() => null)}
        >
          {job === null ? label : text("cancel")}
        </Button>
        {job === null ? children : <span className="faint">{text("ai.mayLeave")}</span>}
      </div>
    </IfOpen>
  );
}
