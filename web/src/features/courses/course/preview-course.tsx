/** Shows instructors their course as a student sees it. A banner lets them go back. */
import { useState } from "react";
import { command } from "../../../client/client.ts";
import { IconButton } from "../../../ui/button.tsx";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import "../messages.ts";

export function PreviewCourse({ courseId }: { readonly courseId: string }) {
  const [isPending, setPending] = useState(false);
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
    <IconButton icon="eye" label={text("preview.begin")} isPending={isPending} onPress={() => void begin()} />
  );
}
