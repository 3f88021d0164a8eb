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
import { text } from "../../../ui/text.ts";
import { besideField } from "../field-problems.ts";
import { InvitationLink } from "../invitations/invitation-link.tsx";
import { RoleChoices } from "./role-choices.tsx";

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

  async function submit(fields: Readonly<Record<string, string>>) {
    if (chosen.length === 0) return;
    const { name = "", email = "" } = fields;
    const { person, invitation, invitationLink } = await besideField(
      { email_taken: "email" },
      // The form's key doesn't cover the roles, so it can't be used here.
      add.run({ name, email, roles: [...chosen], byMail: sendsMail && byMail }),
    );
    onAdded({
      person,
      link: invitationLink,
      expiresAt: invitation.expiresAt,
      isMailed: sendsMail && byMail,
    });
  }

  return (
    <Form draft="new-person" onSubmit={submit}>
      {({ isPending }) => (
        <>
          <TextField label={text("name")} name="name" autoComplete="off" maxLength={200} isRequired />
          <TextField
            label={text("signIn.email")}
            name="email"
            type="email"
            autoComplete="off"
            maxLength={254}
            isRequired
          />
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
