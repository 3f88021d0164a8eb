/** Says who is told about distress, and lets instructors choose someone else. */
import { useState } from "react";
import type { Course, ReadOutput } from "../../client/contract.ts";
import { isOpen } from "../../shared/course/course-context.ts";
import { FormDialog } from "../../shared/form-dialog.tsx";
import { Button } from "../../ui/button.tsx";
import { Select } from "../../ui/forms/choices.tsx";
import { formFor } from "../../ui/forms/form-for.ts";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import "./messages.ts";

const form = formFor("moderation.setSupportContact", ["personId"]);

interface SupportContactProps {
  readonly course: Course;
  readonly overview: ReadOutput<"moderation.summarizeQueue">;
}

export function SupportContact({ course, overview }: SupportContactProps) {
  const { courseId } = course;
  const { supportContact, isSupportContact, staff } = overview;
  /** Null while the dialog is closed. */
  const [personId, setPersonId] = useState<string | null>(null);
  if (supportContact === null) return null;
  return (
    <div className="row">
      <p className="faint">
        {text(isSupportContact ? "moderation.contactYou" : "moderation.contact", {
          name: supportContact.name,
        })}
      </p>
      {course.mayManage && isOpen(course) && staff.length > 1 && (
        <Button look="link" onPress={() => setPersonId(supportContact.personId)}>
          {text("moderation.contactChange")}
        </Button>
      )}
      {personId !== null && (
        <FormDialog
          form={form}
          title={text("moderation.contactChange")}
          draft={`support-contact:${courseId}`}
          given={{ courseId }}
          onDone={() => toast(text("moderation.contactDone"))}
          onClose={() => setPersonId(null)}
        >
          <Select
            {...form.field("personId")}
            label={text("moderation.contactTitle")}
            options={staff.map((person) => ({ value: person.personId, label: person.name }))}
            value={personId}
            onChange={setPersonId}
          />
          <p className="soft">{text("moderation.contactHint")}</p>
        </FormDialog>
      )}
    </div>
  );
}
