/** Releases grades, with the same words for every kind of work. Afterward, students have them everywhere. */
import { useParams } from "@tanstack/react-router";
import type { ReactNode } from "react";
import { runCommand, useRead } from "../../client/data.ts";
import { ConfirmDialog } from "../../ui/dialog.tsx";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { PlaceLink } from "../links/place-link.tsx";
import { unsavedGrades } from "./unsaved-grades.ts";
import "./messages.ts";

interface ReleaseDialogProps {
  readonly activityId: string;
  /** If it releases something other than grades. */
  readonly title?: string | undefined;
  /** Who will see what. */
  readonly children: ReactNode;
  /** Runs the kind's own command. */
  readonly onRelease: (key: string) => Promise<void>;
  readonly onClose: () => void;
}

export function ReleaseDialog({ activityId, title, children, onRelease, onClose }: ReleaseDialogProps) {
  const { courseId = "" } = useParams({ strict: false });
  const gradebook = useRead("grades.getGradebook", { courseId });
  const isHidden = gradebook.data?.columns.find(({ columnId }) => columnId === activityId)?.posted === false;
  const [unsaved] = unsavedGrades(activityId);
  async function release(key: string) {
    await onRelease(key);
    if (isHidden)
      await runCommand("grades.updateGradeColumn", { courseId, columnId: activityId, posted: true });
  }
  // Wait for the gradebook, because confirming before it has loaded would leave a hidden column hidden.
  if (gradebook.isLoading) return null;
  return (
    <ConfirmDialog
      title={title ?? text("grading.releaseTitle")}
      isOpen
      isLive
      onClose={onClose}
      confirmLabel={text("grading.releaseConfirm")}
      cancelLabel={text("cancel")}
      onConfirm={release}
    >
      {unsaved !== undefined && (
        <Notice tone="warm" title={text("work.unsaved")}>
          <PlaceLink href={unsaved} onClick={onClose}>
            {text("work.openUnsaved")}
          </PlaceLink>
        </Notice>
      )}
      {children}
      {isHidden && <Notice tone="warm">{text("release.showsColumn")}</Notice>}
    </ConfirmDialog>
  );
}
