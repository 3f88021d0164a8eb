/** What people who teach can do with an activity of any kind, on its page and in the list. */
import { useRouter } from "@tanstack/react-router";
import { useState } from "react";
import { command } from "../../../client/client.ts";
import type { Activity } from "../../../client/contract.ts";
import { refresh, useCommand } from "../../../client/data.ts";
import { ActionsMenu } from "../../../shared/actions-menu.tsx";
import { useIsLimited } from "../../../shared/course/if-open.tsx";
import { places } from "../../../shared/links/place-link.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import type { MenuAction } from "../../../ui/menu.tsx";
import { labelOf, text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import { CopyActivityDialog } from "./copy-activity.tsx";
import { MoveActivityDialog } from "./move-activity.tsx";
import { UpdateActivityDialog } from "./update-activity.tsx";
import "../staff-messages.ts";

interface ActivityMenuProps {
  readonly activity: Activity;
  readonly actions?: readonly MenuAction[] | undefined;
  /** Passed by the activity's own page, which asks before publishing. Null if the menu shouldn't offer Publish. */
  readonly onPublish?: (() => void) | null;
  readonly isOnItsPage?: boolean;
}

const titleLengthMax = limitOf("activities.duplicateActivity", "title");

const report = (error: unknown) => toast(reasonOf(error));

export function ActivityMenu({ activity, actions = [], onPublish, isOnItsPage = false }: ActivityMenuProps) {
  const { history } = useRouter();
  const { activityId, courseId, kind, title, isPublished, can } = activity;
  const mayChange = !useIsLimited(activityId);
  const teachesAll = !useIsLimited();
  const [dialog, setDialog] = useState<"edit" | "move" | "copy" | "delete" | null>(null);
  const update = useCommand("activities.updateActivity");
  const duplicate = useCommand("activities.duplicateActivity");
  const restore = useCommand("activities.restoreActivity");
  const close = () => setDialog(null);
  const submitted = activity.counts?.submitted ?? 0;

  function unpublish() {
    update
      .run({ activityId, published: false })
      .then(() => toast(text("work.unpublished", { title })), report);
  }

  async function openDuplicate() {
    const named = text("work.copyOf", { title });
    const copy = await duplicate.run({ activityId, title: named.length > titleLengthMax ? title : named });
    toast(text("work.duplicated"));
    history.push(copy.path);
  }

  /** Leaves the activity's page first, which would otherwise say "Not found". */
  async function remove(key?: string) {
    await command("activities.deleteActivity", { activityId }, key);
    if (isOnItsPage) history.replace(places.work(courseId));
    toast(text("work.deleted", { title }), () => void restore.run({ activityId }).catch(report));
    await refresh();
  }

  const entry = (id: string, label: string, run: () => void): MenuAction => ({ id, label, run });
  // From the list, Publish leads to the activity's page. Only that page knows what is missing or unsaved, and the rules of its kind.
  const publish = onPublish ?? (() => history.push(`${activity.path}#publish`));
  const mayPublish = mayChange && can.publish && !isPublished && onPublish !== null;
  const copy = can.duplicate && teachesAll && entry("copy", text("work.copy"), () => setDialog("copy"));
  const all = [
    ...actions,
    mayChange && entry("quick-edit", text("work.quickEdit"), () => setDialog("edit")),
    mayPublish && entry("publish", text("work.publish"), publish),
    mayChange && can.publish && isPublished && entry("unpublish", text("work.unpublish"), unpublish),
    can.extension.length > 0 &&
      entry("more-time", labelOf("course.moreTime"), () =>
        history.push(`${places.moreTime(courseId)}?activity=${activityId}`),
      ),
    mayChange &&
      can.duplicate &&
      entry("duplicate", text("work.duplicate"), () => void openDuplicate().catch(report)),
    mayChange && can.place && entry("move", text("work.move"), () => setDialog("move")),
    copy,
    mayChange && {
      id: "delete",
      label: text("work.delete"),
      isDangerous: true,
      run: () => (submitted > 0 ? setDialog("delete") : void remove().catch(report)),
    },
  ];
  return (
    <>
      <ActionsMenu
        kind={kind}
        id={activityId}
        title={title}
        actions={all.filter((action) => action !== false)}
        whenArchived={copy ? [copy] : []}
      />
      {dialog === "edit" && <UpdateActivityDialog activity={activity} onClose={close} />}
      {dialog === "move" && <MoveActivityDialog activity={activity} onClose={close} />}
      {dialog === "copy" && <CopyActivityDialog activity={activity} onClose={close} />}
      {dialog === "delete" && (
        <ConfirmDialog
          title={text("work.deleteTitle", { title })}
          isOpen
          onClose={close}
          confirmLabel={text("work.delete")}
          cancelLabel={text("cancel")}
          isDanger
          onConfirm={remove}
        >
          <p>{text("work.deleteHint", { count: submitted })}</p>
        </ConfirmDialog>
      )}
    </>
  );
}
