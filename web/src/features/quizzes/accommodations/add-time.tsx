/** Gives the whole class back the time that an outage took. */
import { useState } from "react";
import { numberIn } from "../../../../../src/base/typed-number.ts";
import { useCommand } from "../../../client/data.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Button } from "../../../ui/button.tsx";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { hasAttempts, useQuiz } from "../quiz/quiz-context.ts";
import "../results/messages.ts";

export function AddTime() {
  const quiz = useQuiz();
  const { quizId, review, rules } = quiz;
  const add = useCommand("quizzes.addTime");
  const [isOpen, setOpen] = useState(false);
  if (!hasAttempts(quiz) || (rules.timeLimitMinutes === null && rules.closesAt === null)) return null;

  async function save({ minutes = "" }: Readonly<Record<string, string>>, key: string) {
    const { reopened } = await add.run({ quizId, minutes: numberIn(minutes) }, key);
    toast(reopened === 0 ? text("addTime.saved") : text("addTime.reopened", { count: reopened }));
  }

  return (
    <>
      <Button icon="clock" onPress={() => setOpen(true)}>
        {text("addTime.go")}
      </Button>
      {isOpen && (
        <FormDialog
          title={text("addTime.title")}
          submitLabel={text("addTime.go")}
          draft={`add-time:${quizId}`}
          onSubmit={save}
          onClose={() => setOpen(false)}
        >
          <p className="soft">{text("addTime.hint")}</p>
          {review.answers && <Notice tone="warm">{text("addTime.seen")}</Notice>}
          <NumberField
            name="minutes"
            label={text("addTime.minutes")}
            hint={text("addTime.minutesHint")}
            min={0}
            isRequired
            autoFocus
          />
        </FormDialog>
      )}
    </>
  );
}
