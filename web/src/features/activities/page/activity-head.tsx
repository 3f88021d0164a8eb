/** The top of every activity's page, and the props through which each kind of activity (assignment, quiz and so on) fills the page. */
import type { ReactNode } from "react";
import type { Activity } from "../../../client/contract.ts";
import { AssignedTo } from "../../../shared/assign/assigned-to.tsx";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { StepsLine } from "../../../shared/grading/grade-steps.tsx";
import { lazyPart } from "../../../shared/lazy-part.ts";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { pointsText } from "../../../shared/numbers.ts";
import { Breadcrumbs } from "../../../ui/breadcrumbs.tsx";
import { PageHead } from "../../../ui/elements.tsx";
import { inOneLine } from "../../../ui/list-text.ts";
import type { MenuAction } from "../../../ui/menu.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { ActivityBadges, useFactsText } from "../activity/activity-facts.tsx";
import type { Steps } from "./next-step.ts";
import type { Tabs } from "./tabs.ts";

const MakeUpOffer = lazyPart(async () => (await import("../activity/make-up-offer.tsx")).MakeUpOffer);

export interface ActivityPageProps {
  readonly courseId: string;
  readonly activityId: string;
  /** Comes from the data that the kind's own page has loaded, so the heading can show before `activity` has loaded. */
  readonly title: string;
  /** A link to the activity that this one belongs to. */
  readonly parent?: ReactNode;
  readonly facts?: string;
  readonly badges?: ReactNode;
  /** Buttons specific to this kind of activity. For staff, the primary (filled) button is the one for the next step. */
  readonly buttons?: ReactNode;
  /** The kind's own entries of the menu. */
  readonly actions?: readonly MenuAction[];
  /** The tabs that staff see. If there are none, staff see `children`, as everyone else does. */
  readonly tabs?: Tabs | undefined;
  readonly steps?: Steps | undefined;
  /** Extra content that this kind of activity shows in the dialog that confirms publishing. */
  readonly beforePublishing?: ReactNode;
  readonly children?: ReactNode;
}

/** The heading with the facts, the buttons, and what people must know before they read on. */
export function ActivityHead(
  props: ActivityPageProps & { readonly activity: Activity | undefined; readonly documentTitle?: string },
) {
  const { courseId, activityId, activity, title, parent, facts = "", badges, buttons, tabs } = props;
  const factsOf = useFactsText(courseId);
  return (
    <>
      <PageHead
        title={title}
        documentTitle={props.documentTitle ?? title}
        path={
          <Breadcrumbs>
            <PlaceLink href={places.work(courseId)}>{text("place.work")}</PlaceLink>
            {parent}
          </Breadcrumbs>
        }
        lead={
          <p className="row soft">
            <span>{inOneLine(activity !== undefined && factsOf(activity), facts)}</span>
            {/* Pages with tabs show the counts below them. */}
            {activity && <ActivityBadges activity={tabs ? { ...activity, counts: null } : activity} />}
            {badges}
          </p>
        }
        actions={buttons}
      />
      <div className="stack work-notes">
        <AssignedTo courseId={courseId} id={activityId} />
        {activity?.suggestedOriginal && (
          <IfOpen>
            <MakeUpOffer activityId={activityId} original={activity.suggestedOriginal} />
          </IfOpen>
        )}
        {activity?.mine?.state === "graded" && <ChangedGrade activity={activity} />}
        {activity?.isPublished && activity.isInHiddenModule && (
          <Notice tone="warm">{text("work.hiddenHint")}</Notice>
        )}
      </div>
    </>
  );
}

/** Tells a student which grade counts, because the page below shows the points of the work itself. */
function ChangedGrade({ activity }: { readonly activity: Activity }) {
  const steps = activity.mine?.isAdjusted ? activity.mine.steps : null;
  // While the gradebook column is hidden, every graded student gets this notice, so it doesn't reveal whose grade was changed.
  if (activity.mine?.isColumnHidden) return <Notice tone="warm">{text("work.hiddenGrade")}</Notice>;
  if (activity.mine?.isExcused) return <Notice>{text("work.excusedGrade")}</Notice>;
  // An assignment says this next to its grade.
  if (steps === null || activity.kind === "assignment") return null;
  return (
    <Notice
      title={text("work.countedGrade", {
        points: pointsText(steps.points),
        max: pointsText(activity.pointsMax),
      })}
    >
      <StepsLine steps={steps} />
    </Notice>
  );
}
