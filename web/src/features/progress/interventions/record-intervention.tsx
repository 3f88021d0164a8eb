/** Writes to students, or records that someone talked to them. The suggested words never label anyone. */
import { useState } from "react";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Button } from "../../../ui/button.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { Segments } from "../../../ui/segments.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { Decision } from "../dashboard/list-decisions.tsx";
import "../dashboard/dashboard.css";
import "../dashboard/messages.ts";

const form = formFor("progress.recordIntervention", ["title", "body"]);

const actions = ["message", "conversation"] as const;

/** A button to contact one student. */
export function ReachOut({
  courseId,
  student,
}: {
  readonly courseId: string;
  readonly student: Decision["students"][number];
}) {
  const [isOpen, setOpen] = useState(false);
  const about = { topic: "needs_help" as const, subject: null, students: [student] };
  return (
    <>
      <Button icon="send" onPress={() => setOpen(true)}>
        {text("contact.open")}
      </Button>
      {isOpen && <ContactDialog courseId={courseId} about={about} onClose={() => setOpen(false)} />}
    </>
  );
}

interface ContactDialogProps {
  readonly courseId: string;
  readonly about: Pick<Decision, "topic" | "subject" | "students">;
  readonly onClose: () => void;
}

export function ContactDialog({
  courseId,
  about: { topic, subject, students },
  onClose,
}: ContactDialogProps) {
  const [action, setAction] = useState<(typeof actions)[number]>("message");
  const [leftOut, setLeftOut] = useState<readonly string[]>([]);
  const studentIds = students.map(({ personId }) => personId).filter((id) => !leftOut.includes(id));
  const count = studentIds.length;
  const template = topic === "missing_work" || topic === "unopened_module" ? topic : "needs_help";
  const title = subject?.title ?? "";

  return (
    <FormDialog
      form={form}
      title={text("contact.title", { count: students.length, name: students[0]?.name ?? "" })}
      draft={`contact:${courseId}:${subject?.subjectId ?? students[0]?.personId}`}
      submitLabel={text(`contact.submit.${action}`, { count })}
      given={{ courseId, action, topic, studentIds, subjectId: subject?.subjectId }}
      onDone={() => toast(text(`contact.done.${action}`, { count }))}
      onClose={onClose}
    >
      <div>
        <Segments
          label={text("contact.how")}
          options={actions.map((value) => ({ value, label: text(`contact.action.${value}`) }))}
          value={action}
          onChange={setAction}
        />
      </div>
      {students.length > 1 && (
        <fieldset className="contact-students" aria-label={text("contact.students")}>
          {students.map(({ personId, name }) => (
            <Checkbox
              key={personId}
              value={personId}
              isSelected={!leftOut.includes(personId)}
              onChange={(isIn) =>
                setLeftOut((ids) => (isIn ? ids.filter((id) => id !== personId) : [...ids, personId]))
              }
            >
              {name}
            </Checkbox>
          ))}
        </fieldset>
      )}
      {action === "message" ? (
        <>
          <TextField
            {...form.field("title")}
            label={text("contact.subject")}
            defaultValue={text(`contact.template.${template}.title`, { title }).slice(
              0,
              form.field("title").maxLength,
            )}
          />
          <TextField
            {...form.field("body")}
            label={text("contact.body")}
            defaultValue={text(`contact.template.${template}.body`, { title })}
            hint={text("contact.bodyHint")}
            rows={5}
          />
        </>
      ) : (
        <p className="soft">{text("contact.conversationHint")}</p>
      )}
    </FormDialog>
  );
}
