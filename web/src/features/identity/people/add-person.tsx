/** Adds someone to the school and shows their invitation link. */
import { useState } from "react";
import { useMe } from "../../../app/frame/me.ts";
import type { Person, SchoolRole } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { Dialog } from "../../../ui/dialog.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { DialogActions } from "../../../ui/forms/dialog-actions.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { InvitationLink } from "../invitations/invitation-link.tsx";
import { RoleChoices } from "./role-choices.tsx";

const form = formFor("identity.addPerson", ["name", "email"]);

interface Added {
  readonly person: Person;
  readonly link: string;
  readonly expiresAt: number;
  readonly isMailed: boolean;
}

export function AddPersonDialog({ onClose }: { readonly onClose: () => void }) {
  const [added, setAdded] = useState<Added | null>(null);
  const title =
    added === null ? text("person.addTitle") : text("person.addedTitle", { name: added.person.name });
  return (
    <Dialog title={title} isOpen onClose={onClose}>
      {added === null ? (
        <AddForm onAdded={setAdded} onCancel={onClose} />
      ) : (
        <InvitationLink
          {...added}
          onDone={onClose}
          onAnother={() => {
            setAdded(null);
          }}
        />
      )}
    </Dialog>
  );
}

interface AddFormProps {
  readonly onAdded: (added: Added) => void;
  readonly onCancel: () => void;
}

function AddForm({ onAdded, onCancel }: AddFormProps) {
  const add = useCommand("identity.addPerson");
  const [chosen, setChosen] = useState<readonly SchoolRole[]>(["student"]);
  const { sendsMail } = useMe().school;
  const [byMail, setByMail] = useState(true);

  async function submit(fields: ValuesOf<typeof form>) {
    if (chosen.length === 0) return;
    // The form's key doesn't cover the roles, so it can't be used here.
    const { person, invitation, invitationLink } = await add.run({
      ...fields,
      roles: [...chosen],
      byMail: sendsMail && byMail,
    });
    onAdded({
      person,
      link: invitationLink,
      expiresAt: invitation.expiresAt,
      isMailed: sendsMail && byMail,
    });
  }

  return (
    <Form form={form} refusals={{ email_taken: "email" }} draft="new-person" onSubmit={submit}>
      {({ isPending }) => (
        <>
          <TextField {...form.field("name")} label={text("name")} autoComplete="off" />
          <TextField {...form.field("email")} label={text("signIn.email")} type="email" autoComplete="off" />
          <RoleChoices chosen={chosen} onChange={setChosen} />
          {sendsMail && (
            <Checkbox isSelected={byMail} onChange={setByMail}>
              {text("person.byMail")}
            </Checkbox>
          )}
          <DialogActions isPending={isPending} onCancel={onCancel}>
            {text("person.add")}
          </DialogActions>
        </>
      )}
    </Form>
  );
}
