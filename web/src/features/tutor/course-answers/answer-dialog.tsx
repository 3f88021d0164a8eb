/** Writes a course answer: a new one, one for a question that students asked, or a new version. */

import { useCommand } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../teaching-messages.ts";

const form = formFor("tutor.createCourseAnswer", ["question", "answer"]);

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
  async function save({ question, answer }: ValuesOf<typeof form>, key: string) {
    if (saved === undefined) await create.run({ courseId, question, answer, questionKey: start?.key }, key);
    else
      await update.run(
        { courseAnswerId: saved.courseAnswerId, version: saved.version, question, answer },
        key,
      );
    toast(text("courseAnswers.published"));
  }
  return (
    <FormDialog
      form={form}
      title={text(saved ? "courseAnswers.edit" : "courseAnswers.add")}
      onClose={onClose}
      submitLabel={text(saved ? "save" : "courseAnswers.publish")}
      draft={`course-answer:${courseId}:${saved?.courseAnswerId ?? start?.key ?? "new"}`}
      version={saved?.version}
      onSubmit={save}
    >
      <TextField
        {...form.field("question")}
        label={text("courseAnswers.question")}
        hint={text("courseAnswers.questionHint")}
        defaultValue={start?.question.replace(/\s+/g, " ") ?? ""}
      />
      <RichTextField
        {...form.field("answer")}
        label={text("courseAnswers.answer")}
        hint={text("courseAnswers.answerHint")}
        defaultValue={start?.answer ?? ""}
        rows={8}
      />
    </FormDialog>
  );
}
