/** What a proctor does during an exam: write to everyone, and help a student whose device has failed. */
import { useState } from "react";
import { useCommand } from "../../../client/data.ts";
import { useIsLimited } from "../../../shared/course/if-open.tsx";
import { FormDialogButton } from "../../../shared/form-dialog.tsx";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { useQuiz } from "../quiz/quiz-context.ts";
import "./messages.ts";

const form = formFor("quizzes.sendExamMessage", ["text"]);

export function MessageEveryone() {
  const isLimited = useIsLimited();
  const { quizId } = useQuiz();
  return (
    <FormDialogButton
      form={form}
      title={text(isLimited ? "monitor.messageSections" : "monitor.message")}
      submitLabel={text("monitor.send")}
      draft={`exam-message:${quizId}`}
      given={{ quizId }}
      onDone={() => toast(text("monitor.sent"))}
    >
      <TextField
        {...form.field("text")}
        label={text("monitor.messageLabel")}
        hint={text(isLimited ? "monitor.messageSectionsHint" : "monitor.messageHint")}
        rows={4}
        autoFocus
      />
    </FormDialogButton>
  );
}

interface Props {
  readonly student: { readonly studentId: string; readonly name: string; readonly isLocked: boolean | null };
  readonly onClose: () => void;
}

export function DeviceDialog({ student: { studentId, name, isLocked }, onClose }: Props) {
  const { quizId } = useQuiz();
  const [code, setCode] = useState<string | null>(null);
  const move = useCommand("quizzes.createMoveCode");
  const lock = useCommand("quizzes.setExamLock");
  // The notices below show what fails.
  const createCode = () =>
    move.run({ quizId, studentId }).then(
      (output) => setCode(output.code),
      () => {},
    );
  const toggleLock = () => lock.run({ quizId, studentId, isLocked: !isLocked }).then(onClose, () => {});
  return (
    <Dialog title={text("monitor.device", { name })} isOpen isLive onClose={onClose}>
      <div className="stack">
        {isLocked && (
          <div className="stack-tight">
            <p>{text("monitor.moveHint")}</p>
            <div role="status">
              {code === null ? (
                <Button look="primary" isPending={move.isPending} onPress={() => void createCode()}>
                  {text("monitor.move")}
                </Button>
              ) : (
                <h3 className="mono" dir="ltr">
                  {code}
                </h3>
              )}
            </div>
          </div>
        )}
        <div className="stack-tight">
          <p>{text(isLocked ? "monitor.unlockHint" : "monitor.unlocked")}</p>
          <div>
            <Button look="plain" isPending={lock.isPending} onPress={() => void toggleLock()}>
              {text(isLocked ? "monitor.unlock" : "monitor.lock")}
            </Button>
          </div>
        </div>
        <ErrorNotice error={move.error ?? lock.error} />
      </div>
      <div className="dialog-actions">
        <Button onPress={onClose}>{text("close")}</Button>
      </div>
    </Dialog>
  );
}
