/** Gives one student more minutes during an exam. */
import { numberIn } from "../../../../../src/base/typed-number.ts";
import { useCommand } from "../../../client/data.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { useQuiz } from "../quiz/quiz-context.ts";
import "../exams/messages.ts";
import "../results/messages.ts";

interface Props {
  readonly student: { readonly studentId: string; readonly name: string };
  readonly onClose: () => void;
}

export function AddStudentTime({ student: { studentId, name }, onClose }: Props) {
  const { quizId } = useQuiz();
  const add = useCommand("quizzes.addStudentTime");
  async function save({ minutes = "" }: Readonly<Record<string, string>>, key: string) {
    await add.run({ quizId, studentId, minutes: numberIn(minutes) }, key);
    toast(text("monitor.added", { name }));
  }
  return (
    <FormDialog
      title={text("monitor.add", { name })}
      submitLabel={text("addTime.go")}
      draft={`add-time:${quizId}:${studentId}`}
      onSubmit={save}
      onClose={onClose}
    >
      <NumberField
        name="minutes"
        label={text("addTime.minutes")}
        hint={text("monitor.addHint")}
        defaultValue="5"
        min={1}
        isRequired
        autoFocus
      />
    </FormDialog>
  );
}
