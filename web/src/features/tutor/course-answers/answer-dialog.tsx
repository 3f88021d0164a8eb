/** Writes a course answer: a new one, one for a question that students asked, or a new version. */

import { useState } from "react";
import { useCommand } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { DialogActions } from "../../../ui/forms/dialog-actions.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../teaching-messages.ts";

interface AnswerDialogProps {
  /** The texts to start with, and the key if it's a question that students asked. */
  readonly start?: { readonly question: string; readonly answer: string; readonly key?: string };
  /** The answer to change. */
  readonly saved?: { readonly courseAnswerId: string; readonly version: number };
  readonly onClose: () => void;
}

export function AnswerDialog({ start, saved, onClose }: AnswerDialogProps) {
  const { courseId } = useCourse();
  const create = useCommand("tutor.createCourseAnswer");
  const update = useCommand("tutor.updateCourseAnswer");
  const [answer, setAnswer] = useState(start?.answer ?? "");
  async function save({ question = "" }: Readonly<Record<string, string>>, key: string) {
    if (saved === undefined) await create.run({ courseId, question, answer, questionKey: start?.key }, key);
    else
      await update.run(
        { courseAnswerId: saved.courseAnswerId, version: saved.version, question, answer },
        key,
      );
    toast(text("courseAnswers.published"));
    onClose();
  }
  return (
    <Dialog title={text(saved ? "courseAnswers.edit" : "courseAnswers.add")} isOpen onClose={onClose}>
      <Form
        draft={`course-answer:${courseId}:${saved?.courseAnswerId ?? start?.key ?? "new"}`}
        version={saved?.version}
        onSubmit={save}
      >
        {({ isPending }) => (
          <>
            <TextField
              name="question"
              label={text("courseAnswers.question")}
              hint={text("courseAnswers.questionHint")}
              defaultValue={start?.question.replace(/\s+/g, " ") ?? ""}
              maxLength={300}
              isRequired
            />
            <RichTextField
              name="answer"
              label={text("courseAnswers.answer")}
              hint={text("courseAnswers.answerHint")}
              value={answer}
              onChange={setAnswer}
              rows={8}
              maxLength={4_000}
              isRequired
            />
            <DialogActions isPending={isPending} onCancel={onClose}>
              {text(saved ? "save" : "courseAnswers.publish")}
            </DialogActions>
          </>
        )}
      </Form>
    </Dialog>
  );
}
