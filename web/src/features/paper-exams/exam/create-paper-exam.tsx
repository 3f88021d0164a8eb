/** Asks for the title of a new paper exam or handwritten homework. */

import { useRouter } from "@tanstack/react-router";
import type { NewWorkProps } from "../../../shared/feature.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import "../messages.ts";

const form = formFor("paper-exams.createPaperExam", ["title"]);

export function CreateExam({ courseId, entry, onClose }: NewWorkProps) {
  const { history } = useRouter();
  const kind = entry === "handwritten_homework" ? "homework" : "exam";
  return (
    <FormDialog
      form={form}
      title={text(`paper.create.${kind}`)}
      submitLabel={text("paper.create")}
      draft={`paper-exam:new:${courseId}`}
      given={{ courseId, isHomework: kind === "homework" }}
      onDone={({ examId }) => history.push(`/courses/${courseId}/papers/${examId}`)}
      onClose={onClose}
    >
      <TextField {...form.field("title")} label={text("title")} autoFocus />
      <p className="faint">{text(`paper.createHint.${kind}`)}</p>
    </FormDialog>
  );
}
