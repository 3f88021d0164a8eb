/** Gives one student more minutes during an exam. */
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { useQuiz } from "../quiz/quiz-context.ts";
import "./messages.ts";
import "../results/messages.ts";

const form = formFor("quizzes.addStudentTime", ["minutes"]);

interface Props {
  readonly student: { readonly studentId: string; readonly name: string };
  readonly onClose: () => void;
}

export function AddStudentTime({ student: { studentId, name }, onClose }: Props) {
  const { quizId } = useQuiz();
  return (
    <FormDialog
      form={form}
      title={text("monitor.add", { name })}
      submitLabel={text("addTime.go")}
      draft={`add-time:${quizId}:${studentId}`}
      given={{ quizId, studentId }}
      onDone={() => toast(text("monitor.added", { name }))}
      onClose={onClose}
    >
      <NumberField
        {...form.field("minutes")}
        label={text("addTime.minutes")}
        hint={text("monitor.addHint")}
        defaultValue="5"
        autoFocus
      />
    </FormDialog>
  );
}
