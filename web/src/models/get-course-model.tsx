/** Before an instructor starts work for a model: where the text goes, or why there is no chat model. */
import type { ReadOutput } from "../contract.ts";
import { useCommand, useRead } from "../data.ts";
import { Button } from "../ui/button.tsx";
import { ErrorNotice, Notice } from "../ui/notice.tsx";
import { useText } from "../ui/text.ts";
import "./messages.ts";

type Reason = NonNullable<ReadOutput<"models.getCourseModel">["reason"]>;

/** False until it's known. */
export function useHasChatModel(courseId: string): boolean {
  return useRead("models.getCourseModel", { courseId }).data?.reason === null;
}

/** `without` says what the feature does without a chat model. */
export function ModelNotice({ courseId, without }: { readonly courseId: string; readonly without: string }) {
  const text = useText();
  const model = useRead("models.getCourseModel", { courseId }).data;
  const { run, error, isPending } = useCommand("models.setConsent");
  if (model === undefined) return null;
  const { host, reason } = model;
  const values = { name: model.name ?? "", host: host ?? "" };
  if (reason === null)
    return (
      <p className="soft">{text(host === null ? "models.course.own" : "models.course.hosted", values)}</p>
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
              {text(host === null ? "models.course.allowOwn" : "models.course.allowHosted", values)}
            </Button>
          </div>
          <p className="field-hint">{text("models.course.allowHint")}</p>
          <ErrorNotice error={error} />
        </>
      )}
    </Notice>
  );
}

/** One sentence, also for the reason that a job has stored. */
export function NoModelReason({ reason }: { readonly reason: Reason }) {
  return useText()(`models.course.${reason}`);
}
