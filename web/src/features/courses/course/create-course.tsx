import { useNavigate } from "@tanstack/react-router";
import { useCommand } from "../../../client/data.ts";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { DialogActions } from "../../../ui/forms/dialog-actions.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../messages.ts";

export interface CreateCourseDialogProps {
  readonly isOpen: boolean;
  readonly onClose: () => void;
  /** The default term, usually that of the newest course. */
  readonly term: string;
}

export function CreateCourseDialog({ isOpen, onClose, term }: CreateCourseDialogProps) {
  const { run } = useCommand("courses.createCourse");
  const navigate = useNavigate();

  async function create(fields: Readonly<Record<string, string>>, key: string) {
    const course = await run(
      {
        code: fields.code ?? "",
        term: fields.term ?? "",
        title: fields.title ?? "",
        summary: fields.summary ?? "",
        published: fields.draft === undefined,
      },
      key,
    );
    onClose();
    toast(text("courses.created"));
    await navigate({ to: "/courses/$courseId", params: { courseId: course.courseId } });
  }

  return (
    <Dialog title={text("courses.create")} isOpen={isOpen} onClose={onClose}>
      <Form draft="new-course" onSubmit={create}>
        {({ isPending }) => (
          <>
            <TextField label={text("title")} name="title" maxLength={200} isRequired autoFocus />
            <div className="field-row">
              <TextField
                label={text("courses.code")}
                hint={text("courses.codeHint")}
                name="code"
                maxLength={32}
                isRequired
              />
              <TextField
                label={text("courses.term")}
                hint={text("courses.termHint")}
                name="term"
                defaultValue={term}
                maxLength={40}
                isRequired
              />
            </div>
            <RichTextField label={text("description")} name="summary" rows={4} maxLength={4000} />
            <Checkbox name="draft">{text("courses.asDraft")}</Checkbox>
            <DialogActions isPending={isPending} onCancel={onClose}>
              {text("courses.create")}
            </DialogActions>
          </>
        )}
      </Form>
    </Dialog>
  );
}
