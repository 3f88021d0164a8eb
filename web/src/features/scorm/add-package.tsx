/** Asks for a package, and opens the preview of its import. */
import { useNavigate } from "@tanstack/react-router";
import { command } from "../../client/client.ts";
import type { NewWorkProps } from "../../shared/feature.ts";
import { ImportUpload } from "../../shared/imports/start-import.tsx";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { labelOf, text } from "../../ui/text.ts";
import "./messages.ts";

export function AddPackageDialog({ courseId, onClose }: NewWorkProps) {
  const navigate = useNavigate();
  async function start(uploadId: string, key: string) {
    const { importId } = await command("course-import.uploadCourseImport", { courseId, uploadId }, key);
    await navigate({ to: "/courses/$courseId/imports/$importId", params: { courseId, importId } });
  }
  return (
    <Dialog title={labelOf("new.scorm_package")} isOpen onClose={onClose}>
      <ImportUpload accept={[".zip"]} hint={text("scorm.dropHint")} onUploaded={start} />
      <div className="dialog-actions">
        <Button onPress={onClose}>{text("cancel")}</Button>
      </div>
    </Dialog>
  );
}
