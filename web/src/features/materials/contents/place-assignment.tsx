/** Adds work that the course already has to a module. */
import { useCommand } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Badge, EmptyState } from "../../../ui/elements.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { Contents } from "./use-contents.ts";
import "../messages.ts";

interface PlaceAssignmentDialogProps {
  readonly courseId: string;
  readonly moduleId: string | null;
  readonly activities: Contents["unplacedActivities"];
  readonly onClose: () => void;
}

export function PlaceAssignmentDialog({
  courseId,
  moduleId,
  activities,
  onClose,
}: PlaceAssignmentDialogProps) {
  const place = useCommand("materials.placeAssignment");
  function add(assignmentId: string, title: string) {
    void place.run({ courseId, assignmentId, moduleId }).then(
      () => toast(text("place.done", { title })),
      // The dialog shows the error.
      () => {},
    );
  }
  return (
    <Dialog title={text("place.title")} isOpen onClose={onClose}>
      <ErrorNotice error={place.error} />
      {activities.length === 0 ? (
        <EmptyState icon="task" title={text("place.none")} hint={text("place.noneHint")} />
      ) : (
        <ul className="list" aria-label={text("place.title")}>
          {activities.map(({ id, title, isDraft }) => (
            <li key={id}>
              <span className="item-title grow">{title}</span>
              {isDraft && <Badge tone="warm">{text("materials.draft")}</Badge>}
              <Button
                aria-label={text("place.one", { title })}
                isDisabled={place.isPending}
                onPress={() => add(id, title)}
              >
                {text("add.open")}
              </Button>
            </li>
          ))}
        </ul>
      )}
      <div className="dialog-actions">
        <Button onPress={onClose}>{text("close")}</Button>
      </div>
    </Dialog>
  );
}
