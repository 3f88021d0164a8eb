/** Lets an instructor hand a student a link for choosing a new password. */
import { useState } from "react";
import { useMe } from "../../../app/frame/me.ts";
import type { CommandOutput, Enrollment } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { CopyField } from "../../../shared/copy-field.tsx";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { dateTimeText } from "../../../ui/elements.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { QrCode } from "../../../ui/qr-code.tsx";
import { text } from "../../../ui/text.ts";
import "../course-pages.css";
import "../messages.ts";
import "../members/joining-messages.ts";

interface StudentResetDialogProps {
  readonly student: Enrollment;
  readonly onClose: () => void;
}

export function StudentResetDialog({ student, onClose }: StudentResetDialogProps) {
  const { courseId, personId, name } = student;
  // An instructor's reset link limits what the account can do afterward. An admin's link doesn't, so admins get no warning.
  const isAdmin = useMe().roles.includes("admin");
  const create = useCommand("courses.createStudentReset");
  const [made, setMade] = useState<CommandOutput<"courses.createStudentReset"> | null>(null);
  return (
    <Dialog title={text("studentReset.title", { name })} isOpen onClose={onClose}>
      {made === null ? (
        <>
          <p>{text("studentReset.text", { name, username: student.email })}</p>
          <p className="soft">{text("studentReset.effects")}</p>
          {!isAdmin && <p className="soft">{text("studentReset.limits")}</p>}
          <ErrorNotice error={create.error} />
          <div className="dialog-actions">
            <Button onPress={onClose}>{text("cancel")}</Button>
            <Button
              look="primary"
              isPending={create.isPending}
              // The error appears above.
              onPress={() => void create.run({ courseId, personId }).then(setMade, () => undefined)}
            >
              {text("links.make")}
            </Button>
          </div>
        </>
      ) : (
        <>
          <p>{text("studentReset.made", { name, until: dateTimeText(made.reset.expiresAt) })}</p>
          <QrCode text={made.resetLink} label={text("studentReset.qr")} className="student-reset-qr" />
          <CopyField label={text("links.address")} value={made.resetLink} action={text("links.show")} />
          <div className="dialog-actions">
            <Button onPress={onClose}>{text("done")}</Button>
          </div>
        </>
      )}
    </Dialog>
  );
}
