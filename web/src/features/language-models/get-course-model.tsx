/** Before an instructor starts work for a model: where the text goes, or why there is no chat model. */
import type { ReadOutput } from "../../client/contract.ts";
import { useCommand, useRead } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";

type Reason = NonNullable<ReadOutput<"language-models.getCourseModel">["reason"]>;

function useCourseModel(courseId: string, ability: string | undefined) {
  return useRead("language-models.getCourseModel", { courseId, ...(ability !== undefined && { ability }) })
    .data;
}

/** Whether there is a chat model that has passed the trial of `ability`. False until it's known. */
export function useHasChatModel(courseId: string, ability?: string): boolean {
  return useCourseModel(courseId, ability)?.reason === null;
}

interface ModelNoticeProps {
  readonly courseId: string;
  /** What the model must have passed in its test. */
  readonly ability?: string;
  /** What the feature does without a chat model. */
  readonly without: string;
}

export function ModelNotice({ courseId, ability, without }: ModelNoticeProps) {
  const model = useCourseModel(courseId, ability);
  const { run, error, isPending } = useCommand("language-models.setConsent");
  if (model === undefined) return null;
  const { host, reason } = model;
  const values = { name: model.name ?? "", host: host ?? "" };
  if (reason === null)
    return (
      <p className="soft">
        {text(host === null ? "language-models.course.own" : "language-models.course.hosted", values)}
      </p>
    );
  return (
    <Notice>
      <p>
        <NoModelReason reason={reason} /> {without}
      </p>
      {reason === "student_refused" && (
        <>
          <div>
            <Button
              isPending={isPending}
              onPress={() => void run({ consent: host === null ? "school" : "any" }).catch(() => null)}
            >
              {text(
                host === null ? "language-models.course.allowOwn" : "language-models.course.allowHosted",
                values,
              )}
            </Button>
          </div>
          <p className="field-hint">{text("language-models.course.allowHint")}</p>
          <ErrorNotice error={error} />
        </>
      )}
    </Notice>
  );
}

/** One sentence, also for the reason that a job has stored. */
export function NoModelReason({ reason }: { readonly reason: Reason }) {
  return text(`language-models.course.${reason}`);
}
