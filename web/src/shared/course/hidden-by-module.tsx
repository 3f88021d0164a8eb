/** Tells instructors that a published assignment or quiz is hidden, which its own page wouldn't show otherwise. */
import { useRead } from "../../client/data.ts";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";

export function HiddenByModule({ courseId, id }: { readonly courseId: string; readonly id: string }) {
  const activities = useRead("materials.listActivities", { courseId }).data?.items;
  if (!activities?.some((activity) => activity.id === id && activity.isInHiddenModule)) return null;
  return (
    <Notice tone="warm" title={text("hiddenByModule")}>
      {text("hiddenByModuleHint")}
    </Notice>
  );
}
