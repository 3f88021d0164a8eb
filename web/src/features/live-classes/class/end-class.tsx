/** Asks before a class ends for everyone. */
import { useCommand } from "../../../client/data.ts";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { text } from "../../../ui/text.ts";

export function EndClass({ classId, onClose }: { readonly classId: string; readonly onClose: () => void }) {
  const end = useCommand("live-classes.endClass");
  return (
    <ConfirmDialog
      title={text("live-classes.endTitle")}
      isOpen
      isLive
      isDanger
      onClose={onClose}
      confirmLabel={text("live-classes.end")}
      cancelLabel={text("cancel")}
      onConfirm={async (key) => void (await end.run({ classId }, key))}
    >
      <p>{text("live-classes.endHint")}</p>
    </ConfirmDialog>
  );
}
