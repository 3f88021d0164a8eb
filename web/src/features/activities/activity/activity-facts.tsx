/** What lists and headers say about an activity of any kind. */

import type { Activity, WorkState } from "../../../client/contract.ts";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { datesText, dateTimeIn, examDateText } from "../../../shared/dates/course-dates.ts";
import { lateAmountText } from "../../../shared/grading/late-rule.ts";
import { useCategories } from "../../../shared/grading/use-categories.ts";
import { pointsText } from "../../../shared/numbers.ts";
import { stateTones } from "../../../shared/state-tones.ts";
import { Badge } from "../../../ui/elements.tsx";
import { inOneLine } from "../../../ui/list-text.ts";
import { labelOf, text } from "../../../ui/text.ts";
import "../messages.ts";

type Dates = Pick<Activity, "opensAt" | "dueAt" | "closesAt">;

export function kindText({ kind, isExam, isDiscussion }: Activity): string {
  return labelOf(isExam ? "new.exam" : isDiscussion ? "new.graded_discussion" : `kind.${kind}`);
}

/** "Quiz · Closes Friday · 20 points · Homework". */
export function useFactsText(courseId: string): (activity: Activity) => string {
  const { categories } = useCategories(courseId);
  return (activity) => {
    const { isGraded, pointsMax, countsInTotal } = activity;
    const category = categories.find(({ categoryId }) => categoryId === activity.categoryId);
    return inOneLine(
      kindText(activity),
      datesText<Dates>(activity, activity.assignedDates, (dates) => whenText(dates, activity)),
      isGraded && pointsMax > 0 && text("work.points", { count: pointsMax }),
      isGraded && countsInTotal && (category?.title ?? ""),
    );
  };
}

function whenText({ opensAt, dueAt, closesAt }: Dates, { timeZone, can, isInPerson }: Activity): string {
  if (isInPerson) return dueAt === null ? "" : text("work.heldAt", { when: examDateText(dueAt, timeZone) });
  const now = Date.now();
  const when = (at: number) => ({ when: dateTimeIn(at, timeZone) });
  // Work that accepts nothing late has no due date of its own.
  const closes = can.dates.includes("dueAt") && dueAt !== null ? null : closesAt;
  return inOneLine(
    opensAt !== null && opensAt > now && text("work.opensAt", when(opensAt)),
    closes === null
      ? dueAt !== null && text("work.dueAt", when(dueAt))
      : text(closes > now ? "work.closesAt" : "work.closedAt", when(closes)),
  );
}

export function WorkStateBadge({ state }: { readonly state: WorkState }) {
  const isOpenCourse = useIsOpen();
  // An archived course has nothing left to do.
  if (!isOpenCourse && (state === "to_do" || state === "upcoming")) return null;
  return <Badge tone={stateTones[state]}>{text(`work.state.${state}`)}</Badge>;
}

/** A student's state or grade, or the counts for people who teach. */
export function ActivityBadges({ activity }: { readonly activity: Activity }) {
  const { mine, counts, isPublished, isGraded, pointsMax } = activity;
  const state = mine?.isExcused && mine.state === "graded" ? "excused" : mine?.state;
  const points = state === "excused" ? null : (mine?.points ?? null);
  return (
    <span className="work-badges">
      {!isPublished && <Badge tone="warm">{text("work.draft")}</Badge>}
      {isPublished && activity.isInHiddenModule && <Badge tone="warm">{text("hiddenByModule")}</Badge>}
      {isGraded && !activity.countsInTotal && <Badge>{text("work.notCounted")}</Badge>}
      {mine?.isExtended && <Badge>{text("work.extended")}</Badge>}
      {state !== undefined && (state !== "graded" || points === null) && <WorkStateBadge state={state} />}
      {points !== null && (
        <Badge tone="good">
          {text("work.pointsOf", { points: pointsText(points), max: pointsText(pointsMax) })}
        </Badge>
      )}
      {points !== null && mine !== null && mine.latePercent > 0 && (
        <Badge>{text("work.lateDeduction", { amount: lateAmountText(mine) })}</Badge>
      )}
      {counts !== null && isPublished && <Counts counts={counts} isGraded={isGraded} />}
    </span>
  );
}

interface CountsProps extends Pick<Activity, "isGraded"> {
  readonly counts: NonNullable<Activity["counts"]>;
}

/** Leaves out counts of 0, and says when nothing waits. */
function Counts({ counts, isGraded }: CountsProps) {
  const { expected, submitted, toGrade, toRelease, late, missing } = counts;
  return (
    <>
      <Badge>{text("work.count.submitted", { count: submitted, total: expected })}</Badge>
      {toGrade > 0 && <Badge tone="warm">{text("work.count.toGrade", { count: toGrade })}</Badge>}
      {toRelease > 0 && <Badge tone="warm">{text("work.count.toRelease", { count: toRelease })}</Badge>}
      {isGraded && submitted > 0 && toGrade + toRelease === 0 && (
        <Badge tone="good">{text("work.state.graded")}</Badge>
      )}
      {late > 0 && <Badge>{text("work.count.late", { count: late })}</Badge>}
      {missing > 0 && <Badge tone="danger">{text("work.count.missing", { count: missing })}</Badge>}
    </>
  );
}
