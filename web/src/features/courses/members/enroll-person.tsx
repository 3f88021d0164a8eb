/** Adds someone to a course or changes their role. */
import { useState } from "react";
import { CallError } from "../../../client/client.ts";
import type { Course, CourseRole } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { refusedField } from "../../../shared/refused-field.ts";
import { Dialog } from "../../../ui/dialog.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { DialogActions } from "../../../ui/forms/dialog-actions.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../course-pages.css";
import "../messages.ts";

const roles = ["student", "teaching_assistant", "instructor", "observer"] as const;

export interface EnrollPersonDialogProps {
  readonly course: Course;
  /** Whose role to change; null to add someone. */
  readonly person: { readonly name: string; readonly email: string; readonly role: CourseRole } | null;
  readonly isOpen: boolean;
  readonly onClose: () => void;
}

export function EnrollPersonDialog({ course, person, isOpen, onClose }: EnrollPersonDialogProps) {
  const title = person === null ? text("people.add") : text("people.changeRoleTitle", { name: person.name });
  return (
    <Dialog title={title} isOpen={isOpen} onClose={onClose}>
      <EnrollForm course={course} person={person} onClose={onClose} />
    </Dialog>
  );
}

function EnrollForm({ course, person, onClose }: Omit<EnrollPersonDialogProps, "isOpen">) {
  const { run } = useCommand("courses.enrollPerson");
  const [role, setRole] = useState<CourseRole>(person?.role ?? "student");

  async function enroll(fields: Readonly<Record<string, string>>, key: string) {
    const email = person?.email ?? (fields.email ?? "").trim();
    const enrollment = await run({ courseId: course.courseId, email, role }, key).catch((error: unknown) => {
      throw error instanceof CallError && error.code === "unknown_person"
        ? refusedField(error, "email", error.message)
        : error;
    });
    onClose();
    toast(text("people.enrolled", { name: enrollment.name, role: text(`courseRole.${enrollment.role}`) }));
  }

  return (
    <Form draft={`enrollment:${course.courseId}:${person?.email ?? "new"}`} onSubmit={enroll}>
      {({ isPending }) => (
        <>
          {person === null && (
            <TextField
              label={text("signIn.email")}
              hint={text("people.emailHint")}
              name="email"
              type="email"
              autoComplete="off"
              isRequired
              autoFocus
            />
          )}
          <Select
            label={text("role")}
            name="role"
            options={roles.map((value) => ({ value, label: text(`courseRole.${value}`) }))}
            value={role}
            onChange={setRole}
          />
          <p className="faint">{text(`people.may.${role}`)}</p>
          <DialogActions isPending={isPending} onCancel={onClose}>
            {text(person === null ? "people.add" : "people.changeRole")}
          </DialogActions>
        </>
      )}
    </Form>
  );
}
