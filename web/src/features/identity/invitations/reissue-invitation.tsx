/** Creates a new link for someone who hasn't joined yet. */
import { useState } from "react";
import { useMe } from "../../../app/frame/me.ts";
import type { CommandOutput, Person } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { InvitationLink } from "./invitation-link.tsx";

export interface ReissueInvitationDialogProps {
  readonly person: Person;
  readonly onClose: () => void;
}

export function ReissueInvitationDialog({ person, onClose }: ReissueInvitationDialogProps) {
  const reissue = useCommand("identity.reissueInvitation");
  const [issued, setIssued] = useState<CommandOutput<"identity.reissueInvitation"> | null>(null);

  const { sendsMail } = useMe().school;
  const [byMail, setByMail] = useState(true);

  function run() {
    // The error appears above.
    reissue.run({ personId: person.id, byMail: sendsMail && byMail }).then(setIssued, () => undefined);
  }

  return (
    <Dialog title={text("person.reissueTitle", { name: person.name })} isOpen onClose={onClose}>
      {issued === null ? (
        <>
          <p>{text(person.hasJoined ? "person.reissueJoined" : "person.reissueInvited")}</p>
          {sendsMail && (
            <Checkbox isSelected={byMail} onChange={setByMail}>
              {text("person.byMail")}
            </Checkbox>
          )}
          <ErrorNotice error={reissue.error} />
          <div className="dialog-actions">
            <Button onPress={onClose}>{text("cancel")}</Button>
            <Button look="primary" isPending={reissue.isPending} onPress={run}>
              {text("person.makeLink")}
            </Button>
          </div>
        </>
      ) : (
        <InvitationLink
          person={person}
          link={issued.invitationLink}
          expiresAt={issued.invitation.expiresAt}
          isMailed={sendsMail && byMail}
          onDone={onClose}
        />
      )}
    </Dialog>
  );
}
