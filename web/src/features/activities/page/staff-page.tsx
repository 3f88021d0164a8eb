/** An activity's page for people who teach: one filled button for the next step, and the tabs. */
import { Navigate, useParams } from "@tanstack/react-router";
import { useRef, useState } from "react";
import type { Activity, Course } from "../../../client/contract.ts";
import { isOpen } from "../../../shared/course/course-context.ts";
import { useIsLimited } from "../../../shared/course/if-open.tsx";
import { useLinkedDialog } from "../../../shared/links/linked-dialog.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { gradingLabel } from "../../../shared/work/grading-row.tsx";
import { ActivityPageContext } from "../../../shared/work/page-context.tsx";
import { Button } from "../../../ui/button.tsx";
import { hasDraft } from "../../../ui/forms/draft.tsx";
import { text } from "../../../ui/text.ts";
import { ActivityMenu } from "../activity/activity-menu.tsx";
import { ActivityHead, type ActivityPageProps } from "./activity-head.tsx";
import { type NextStep, nextStepOf } from "./next-step.ts";
import { PublishDialog } from "./publish-dialog.tsx";
import { canRelease, ReleaseButton } from "./release-button.tsx";
import { pathOf, TabBar, WorkFigures } from "./tab-bar.tsx";
import { type PlacedSection, sectionsOf } from "./tabs.ts";
import "../staff-messages.ts";

export function StaffPage(
  props: ActivityPageProps & { readonly activity: Activity; readonly course: Course },
) {
  const { activity, course, tabs, steps = {}, actions, buttons, beforePublishing, children } = props;
  const { section: address = "" } = useParams({ strict: false });
  const [dialog, setDialog] = useLinkedDialog(["publish"]);
  const [editedAddress, setEditedAddress] = useState<string | null>(null);
  const isEditing = editedAddress === address;
  const publishesOnceSaved = useRef<string | null>(null);
  const body = useRef<HTMLDivElement>(null);
  const mayChange = !useIsLimited(activity.activityId);
  const sections = sectionsOf(tabs ?? {});
  const open = sections.find((section) => section.address === address);
  if (open === undefined && address !== "") return <Navigate to={pathOf(activity, "")} search replace />;

  const mayPublish = mayChange && activity.can.publish && !activity.isPublished && !steps.prepare;
  const mayRelease = course.mayManage && canRelease(activity);
  const next = isOpen(course) ? nextStepOf(activity, steps, { mayPublish, mayRelease }) : null;
  const step = next !== null && addressOf(next) !== address ? next : null;
  const isFilled =
    step !== null &&
    !(step.name === "publish" ? open?.comesBeforePublishing : open?.hasMainButton && isEditing);
  // Grades can go out while others are still being graded.
  const hasUnreleased = mayRelease && (activity.counts?.toRelease ?? 0) > 0;
  const releasesEarly =
    address === "submissions" && hasUnreleased && step !== null && step.name !== "release";

  /** What people have just typed is saved first, so that students get what is on the screen. */
  function publish() {
    const save = body.current?.querySelector<HTMLElement>("[data-draft]");
    if (!save || !hasDraft(save.dataset.draft ?? "")) return setDialog("publish");
    publishesOnceSaved.current = address;
    save.click();
  }

  function onEdited() {
    setEditedAddress(address);
    // If the save before publishing has failed and people go on editing, their next Save must only save.
    publishesOnceSaved.current = null;
  }

  function onSaved() {
    setEditedAddress(null);
    if (publishesOnceSaved.current === address) setDialog("publish");
    publishesOnceSaved.current = null;
  }

  const isUnsaved = (section: PlacedSection) =>
    section !== open && section.draft !== undefined && hasDraft(section.draft);
  return (
    <ActivityPageContext value={{ look: isFilled ? "plain" : "primary", onSaved }}>
      <ActivityHead
        {...props}
        documentTitle={
          open && address !== "" ? `${text(`work.tab.${open.tab}`)} · ${props.title}` : props.title
        }
        buttons={
          <>
            {buttons}
            {releasesEarly && <ReleaseButton activity={activity} look="plain" />}
            {step && (
              <StepButton
                step={step}
                activity={activity}
                look={isFilled ? "primary" : "plain"}
                onPublish={publish}
              />
            )}
            <ActivityMenu
              activity={activity}
              actions={actions}
              onPublish={mayPublish && step?.name !== "publish" ? publish : null}
              isOnItsPage
            />
          </>
        }
      />
      {open === undefined ? (
        children
      ) : (
        <div className="stack-wide">
          <TabBar activity={activity} sections={sections} open={open} />
          {["", "submissions"].includes(address) && <WorkFigures activity={activity} />}
          {steps.prepare && !activity.isPublished && <p className="soft">{text("work.notReady")}</p>}
          <div ref={body} key={address} className="stack-wide" onInput={onEdited}>
            {open.content}
          </div>
        </div>
      )}
      {dialog === "publish" && mayPublish && (
        <PublishDialog activity={activity} unsaved={sections.find(isUnsaved)} onClose={() => setDialog(null)}>
          {beforePublishing}
        </PublishDialog>
      )}
    </ActivityPageContext>
  );
}

/** The section that a step leads to, if any. */
function addressOf(step: NextStep): string | null {
  if (step.name === "section") return step.address;
  return step.name === "grade" && typeof step.how === "string" ? step.how : null;
}

interface StepButtonProps {
  readonly step: NextStep;
  readonly activity: Activity;
  readonly look: "primary" | "plain";
  readonly onPublish: () => void;
}

function StepButton({ step, activity, look, onPublish }: StepButtonProps) {
  if (step.name === "release") return <ReleaseButton activity={activity} look={look} />;
  const { label, how } =
    step.name === "publish"
      ? { label: text("work.publish"), how: onPublish }
      : step.name === "grade"
        ? { label: gradingLabel(step.count), how: step.how }
        : { label: step.label, how: step.address };
  return typeof how === "string" ? (
    <PlaceLink look={look} href={pathOf(activity, how)}>
      {label}
    </PlaceLink>
  ) : (
    <Button look={look} onPress={how}>
      {label}
    </Button>
  );
}
