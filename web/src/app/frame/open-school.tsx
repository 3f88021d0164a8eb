import { useState } from "react";
import { useCommand, useRead } from "../../client/data.ts";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { Checkbox } from "../../ui/forms/choices.tsx";
import { text } from "../../ui/text.ts";

/** Asks an admin whether to open a restored school. */
export function OpenSchool({ onClose }: { readonly onClose: () => void }) {
  const { run } = useCommand("system.openSchool");
  const heldMails = useRead("system.getRestore", {}).data?.heldMails ?? 0;
  const [sendHeldMail, setSendHeldMail] = useState(false);
  return (
    <ConfirmDialog
      title={text("closed.openTitle")}
      isOpen
      onClose={onClose}
      confirmLabel={text("closed.open")}
      cancelLabel={text("cancel")}
      onConfirm={async (key) => void (await run({ sendHeldMail }, key))}
    >
      <p>{text("closed.openText")}</p>
      {heldMails > 0 && (
        <>
          <p>{text("closed.held", { count: heldMails })}</p>
          <Checkbox isSelected={sendHeldMail} onChange={setSendHeldMail}>
            {text("closed.sendHeld")}
          </Checkbox>
        </>
      )}
    </ConfirmDialog>
  );
}
