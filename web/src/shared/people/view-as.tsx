/** Lets people see the school as someone else. A dialog explains what that means. */
import { useState } from "react";
import { useCommand } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { text } from "../../ui/text.ts";
import "../messages.ts";

/** For admins. */
export function ViewAsButton({ personId, name }: { readonly personId: string; readonly name: string }) {
  const { run } = useCommand("identity.viewAs");
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button onPress={() => setOpen(true)}>{text("viewAs.begin")}</Button>
      <ViewAsDialog
        name={name}
        isOpen={isOpen}
        onClose={() => setOpen(false)}
        onBegin={async (key) => {
          await run({ personId }, key);
          // Reload, so that nothing of this person stays in memory.
          location.assign("/");
        }}
      />
    </>
  );
}

export interface ViewAsDialogProps {
  readonly name: string;
  /** Absent if the whole school is shown. */
  readonly course?: string;
  readonly isOpen: boolean;
  readonly onClose: () => void;
  readonly onBegin: (key: string) => Promise<void>;
}

export function ViewAsDialog({ name, course, isOpen, onClose, onBegin }: ViewAsDialogProps) {
  return (
    <ConfirmDialog
      title={text("viewAs.title", { name })}
      isOpen={isOpen}
      onClose={onClose}
      confirmLabel={text("viewAs.begin")}
      cancelLabel={text("cancel")}
      onConfirm={onBegin}
    >
      <p>{course === undefined ? text("viewAs.what") : text("viewAs.whatInCourse", { course })}</p>
      <p className="soft">{text("viewAs.ends")}</p>
    </ConfirmDialog>
  );
}
