/** Gives the whole class back the time that an outage took. */
import { useState } from "react";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Button } from "../../../ui/button.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { hasAttempts, useQuiz } from "../quiz/quiz-context.ts";
import "../results/messages.ts";

const form = formFor("quizzes.addTime", ["minutes"]);

export function AddTime() {
  const quiz = useQuiz();
  const { quizId, review, rules } = quiz;
  const [isOpen, setOpen] = useState(false);
  if (!hasAttempts(quiz) || (rules.timeLimitMinutes === null && rules.closesAt === null)) return null;

  return (
    <>
      <Button icon="clock" onPress={() => setOpen(true)}>
        {text("addTime.go")}
      </Button>
      {isOpen && (
        <FormDialog
          form={form}
          title={text("addTime.title")}
          submitLabel={text("addTime.go")}
          draft={`add-time:${quizId}`}
          given={{ quizId }}
          onDone={({ reopened }) =>
            toast(reopened === 0 ? text("addTime.saved") : text("addTime.reopened", { count: reopened }))
          }
          onClose={() => setOpen(false)}
        >
          <p className="soft">{text("addTime.hint")}</p>
          {review.answers && <Notice tone="warm">{text("addTime.seen")}</Notice>}
          <NumberField
            {...form.field("minutes")}
            label={text("addTime.minutes")}
            hint={text("addTime.minutesHint")}
            autoFocus
          />
        </FormDialog>
      )}
    </>
  );
}
