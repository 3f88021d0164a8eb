/** Adds someone to a course or changes their role. */
import { useState } from "react";
import type { Course, CourseRole } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../course-pages.css";
import "../messages.ts";

const form = formFor("courses.enrollPerson", ["email", "role"]);

export interface EnrollPersonDialogProps {
  readonly course: Course;
  /** Whose role to change; null to add someone. */
  readonly person: { readonly name: string; readonly email: string; readonly role: CourseRole } | null;
  readonly isOpen: boolean;
  readonly onClose: () => void;
}

export function EnrollPersonDialog({ course, person, isOpen, onClose }: EnrollPersonDialogProps) {
  return isOpen && <EnrollForm course={course} person={person} onClose={onClose} />;
}

function EnrollForm({ course, person, onClose }: Omit<EnrollPersonDialogProps, "isOpen">) {
  const { run } = useCommand("courses.enrollPerson");
  const [role, setRole] = useState<CourseRole>(person?.role ?? "student");

  async function enroll(fields: ValuesOf<typeof form>, key: string) {
    const email = person?.email ?? fields.email.trim();
    const enrollment = await run({ courseId: course.courseId, email, role }, key);
    toast(text("people.enrolled", { name: enrollment.name, role: text(`courseRole.${enrollment.role}`) }));
  }

  return (
    <FormDialog
      form={form}
      title={person === null ? text("people.add") : text("people.changeRoleTitle", { name: person.name })}
      onClose={onClose}
      submitLabel={text(person === null ? "people.add" : "people.changeRole")}
      refusals={{ unknown_person: "email" }}
      draft={`enrollment:${course.courseId}:${person?.email ?? "new"}`}
      onSubmit={enroll}
    >
      {person === null && (
        <TextField
          {...form.field("email")}
          label={text("signIn.email")}
          hint={text("people.emailHint")}
          type="email"
          autoComplete="off"
          autoFocus
        />
      )}
      <Select
        {...form.choice("role", (value) => text(`courseRole.${value}`))}
        label={text("role")}
        value={role}
        onChange={setRole}
      />
      <p className="faint">{text(`people.may.${role}`)}</p>
    </FormDialog>
  );
}
