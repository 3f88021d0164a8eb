/** Edits a person's names, student ID, email and roles. If two admins edit at the same time, the second one is told. */
import { useState } from "react";
import type { SchoolRole } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { besideField } from "../field-problems.ts";
import type { PersonDetails } from "./get-person.tsx";
import { RoleChoices } from "./role-choices.tsx";

export function UpdatePersonForm({ person }: { readonly person: PersonDetails }) {
  const update = useCommand("identity.updatePerson");
  const shownEmail = person.pendingEmail ?? person.email;
  const [roles, setRoles] = useState<readonly SchoolRole[]>(person.roles);

  async function save({
    name = "",
    preferredName = "",
    studentNumber = "",
    email = "",
  }: Readonly<Record<string, string>>) {
    if (roles.length === 0) return;
    const saved = await besideField(
      { email_taken: "email" },
      update.run({
        personId: person.id,
        version: person.version,
        name,
        preferredName: preferredName.trim() || null,
        studentNumber,
        roles: [...roles],
        // Only send a changed address, because sending the current one cancels a pending change.
        ...(email === shownEmail ? {} : { email }),
      }),
    );
    toast(text(saved.pendingEmail === null ? "person.saved" : "person.savedPending", { name: saved.name }));
  }

  return (
    <Form draft={`person:${person.id}`} version={person.version} onSubmit={save}>
      {({ isPending }) => (
        <>
          <TextField
            label={text("name")}
            name="name"
            hint={text("person.nameHint")}
            defaultValue={person.sortName}
            autoComplete="off"
            maxLength={200}
            isRequired
          />
          <TextField
            label={text("person.preferredName")}
            name="preferredName"
            defaultValue={person.preferredName ?? ""}
            autoComplete="off"
            maxLength={80}
          />
          <TextField
            label={text("person.studentNumber")}
            name="studentNumber"
            defaultValue={person.studentNumber ?? ""}
            autoComplete="off"
            maxLength={64}
          />
          <TextField
            label={text("signIn.email")}
            name="email"
            type="email"
            defaultValue={shownEmail}
            autoComplete="off"
            maxLength={254}
            isRequired
          />
          <RoleChoices chosen={roles} onChange={setRoles} />
          <div>
            <Button type="submit" look="primary" isPending={isPending}>
              {text("save")}
            </Button>
          </div>
        </>
      )}
    </Form>
  );
}
