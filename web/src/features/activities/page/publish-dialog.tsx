/** Before work of any kind is published, this says what students will get, how it counts, and what they lose. */
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import type { Activity } from "../../../client/contract.ts";
import { readQuery, runCommand } from "../../../client/data.ts";
import { AssignedTo } from "../../../shared/assign/assigned-to.tsx";
import { dateTimeIn, examDateText } from "../../../shared/dates/course-dates.ts";
import { useCategories } from "../../../shared/grading/use-categories.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { percentText } from "../../../shared/numbers.ts";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { pathOf } from "./tab-bar.tsx";
import type { PlacedSection } from "./tabs.ts";
import "../staff-messages.ts";

interface PublishDialogProps {
  readonly activity: Activity;
  /** A section with changes that aren't saved. */
  readonly unsaved?: PlacedSection | undefined;
  /** What the kind adds. */
  readonly children?: ReactNode;
  readonly onClose: () => void;
}

export function PublishDialog({ activity, unsaved, children, onClose }: PublishDialogProps) {
  const { activityId, courseId, title, version } = activity;
  const weightText = useWeightText(activity);
  const modes = useQuery({ ...readQuery("tutor.listWorkModes", { courseId }), refetchOnMount: "always" });
  const mode = modes.data?.items.find(({ workId }) => workId === activityId)?.mode;

  async function publish(key: string) {
    await runCommand("activities.updateActivity", { activityId, version, published: true }, key);
    toast(text("work.published", { title }));
  }

  // Wait for the tutor's current mode for this work. Otherwise people could publish before they read what students lose.
  if (!modes.isFetchedAfterMount) return null;
  return (
    <ConfirmDialog
      title={text("publish.title", { title })}
      isOpen
      isLive
      onClose={onClose}
      confirmLabel={text("work.publish")}
      cancelLabel={text("cancel")}
      onConfirm={publish}
    >
      <div className="stack">
        {unsaved && (
          <Notice tone="warm" title={text("work.unsaved")}>
            <PlaceLink href={pathOf(activity, unsaved.address)} onClick={onClose}>
              {text("work.openUnsaved")}
            </PlaceLink>
          </Notice>
        )}
        <p>
          {whenText(activity)} {weightText}{" "}
          {modes.data?.enabled &&
            mode !== undefined &&
            mode !== "closed_book" &&
            text(`publish.tutor.${mode}`)}
        </p>
        {mode === "closed_book" && (
          <Notice tone="warm">
            {text(`publish.closedBook.${activity.kind === "quiz" ? "quiz" : "other"}`)}
          </Notice>
        )}
        <AssignedTo courseId={courseId} id={activityId} />
        {children}
      </div>
    </ConfirmDialog>
  );
}

function whenText(activity: Activity): string {
  const { opensAt, dueAt, closesAt, timeZone, isInPerson, isInHiddenModule, can } = activity;
  if (isInHiddenModule) return text("publish.inHiddenModule");
  if (isInPerson)
    return dueAt === null
      ? text("publish.inPerson")
      : text("publish.inPersonOn", { when: examDateText(dueAt, timeZone) });
  const now = Date.now();
  const when = (at: number) => ({ when: dateTimeIn(at, timeZone) });
  const start =
    opensAt !== null && opensAt > now ? text("publish.opensAt", when(opensAt)) : text("publish.opensNow");
  const deadline = dueAt ?? closesAt;
  if (deadline === null) return `${start} ${text("publish.noDeadline")}`;
  const end =
    deadline < now ? "passed" : can.dates.includes("dueAt") && dueAt !== null ? "dueAt" : "closesAt";
  return `${start} ${text(`publish.${end}`, when(deadline))}`;
}

/** Says which grade category the activity counts in, and whether that category could drop its grade. */
function useWeightText({
  courseId,
  categoryId,
  isGraded,
  countsInTotal,
  pointsMax: count,
}: Activity): string {
  const { categories, isWeighted } = useCategories(courseId);
  const category = categories.find((each) => each.categoryId === categoryId);
  if (!isGraded || !countsInTotal) return text("publish.notCounted");
  if (category === undefined) return text("publish.points", { count });
  const name = isWeighted ? `${category.title} (${percentText(category.weight)})` : category.title;
  const drops = category.dropLowest > 0 ? text("publish.drops", { count: category.dropLowest }) : "";
  return `${text("publish.pointsIn", { count, category: name })} ${drops}`;
}
