/** Shows instructors their course as a student sees it. A banner lets them go back. */
import { useState } from "react";
import { command } from "../../../client/client.ts";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { useLinkedDialog } from "../../../shared/links/linked-dialog.ts";
import { IconButton } from "../../../ui/button.tsx";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import "../messages.ts";

const ConfirmDialog = lazyPart(async () => (await import("../../../ui/dialog.tsx")).ConfirmDialog);

export function PreviewCourse({ courseId }: { readonly courseId: string }) {
  const [isPending, setPending] = useState(false);
  // A link to the preview asks for confirmation first, because the preview affects every tab of the browser.
  const [asked, setAsked] = useLinkedDialog(["preview"]);
  const label = text("preview.begin");
  async function begin() {
    setPending(true);
    try {
      await command("courses.previewAsStudent", { courseId });
      // Reload, so that nothing the instructor has read stays in memory.
      location.reload();
    } catch (error) {
      toast(text("preview.failed", { reason: reasonOf(error) }));
      setPending(false);
    }
  }
  return (
    <>
      <IconButton icon="eye" label={label} isPending={isPending} onPress={() => void begin()} />
      {asked && (
        <ConfirmDialog
          title={label}
          isOpen
          onClose={() => setAsked(null)}
          confirmLabel={label}
          cancelLabel={text("cancel")}
          onConfirm={begin}
        >
          <p>{text("preview.hint")}</p>
        </ConfirmDialog>
      )}
    </>
  );
}
