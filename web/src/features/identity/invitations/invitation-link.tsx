/** An invitation link to copy. It's only shown once. */
import type { Person } from "../../../client/contract.ts";
import { CopyField } from "../../../shared/copy-field.tsx";
import { Button } from "../../../ui/button.tsx";
import { DateTime } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";

export interface InvitationLinkProps {
  readonly person: Person;
  readonly link: string;
  readonly expiresAt: number;
  /** For links that aren't invitations. */
  readonly label?: string;
  /** Whether the link was also sent by email. */
  readonly isMailed?: boolean;
  readonly onDone: () => void;
  readonly onAnother?: () => void;
}

export function InvitationLink(props: InvitationLinkProps) {
  const { person, link, expiresAt, label, isMailed = false, onDone, onAnother } = props;
  return (
    <>
      <p>
        {text(isMailed ? "person.linkMailed" : "person.linkUse", { name: person.name, email: person.email })}
      </p>
      <CopyField label={label ?? text("person.link")} value={link} action={text("person.copyLink")} />
      <p className="faint">
        {text("person.linkHolds")} <DateTime at={expiresAt} />. {text("person.linkOnce")}
      </p>
      <div className="dialog-actions">
        {onAnother && <Button onPress={onAnother}>{text("person.addAnother")}</Button>}
        <Button look="primary" onPress={onDone}>
          {text("done")}
        </Button>
      </div>
    </>
  );
}
