/** What both the list and the page of an assignment say about it. */
import type { Assignment } from "../../../client/contract.ts";
import { useIsOpen } from "../../../shared/course/if-open.tsx";
import { datesText, dateTimeIn } from "../../../shared/dates/course-dates.ts";
import { Badge, type Tone } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { lateRuleText } from "../deadlines/late-rule.ts";
import "../messages.ts";
import "../assignments.css";

const toneOf: Readonly<Partial<Record<NonNullable<Assignment["mine"]>["state"], Tone>>> = {
  to_do: "accent",
  draft: "accent",
  submitted: "good",
  late: "warm",
  graded: "good",
  missing: "danger",
};

export function MyStateBadge({ state }: { readonly state: NonNullable<Assignment["mine"]>["state"] }) {
  const isOpenCourse = useIsOpen();
  const tone = toneOf[state];
  // An archived course has nothing left to do.
  if (!isOpenCourse && (state === "to_do" || state === "upcoming")) return null;
  return <Badge {...(tone === undefined ? {} : { tone })}>{text(`assignments.mine.${state}`)}</Badge>;
}

/** Leaves out counts of 0. */
export function Counts({ counts }: { readonly counts: NonNullable<Assignment["counts"]> }) {
  const { expected, submitted, toGrade, late, missing } = counts;
  return (
    <span className="assignment-counts">
      <Badge>{text("assignments.count.submitted", { count: submitted, total: expected })}</Badge>
      {toGrade > 0 && <Badge tone="warm">{text("assignments.count.toGrade", { count: toGrade })}</Badge>}
      {late > 0 && <Badge>{text("assignments.count.late", { count: late })}</Badge>}
      {missing > 0 && <Badge tone="danger">{text("assignments.count.missing", { count: missing })}</Badge>}
    </span>
  );
}

/** The due date, the late rule and the points in one line. */
export function AssignmentFacts({ assignment }: { readonly assignment: Assignment }) {
  const { mine, timeZone, availableFrom } = assignment;
  const own = { dueAt: mine?.dueAt ?? assignment.dueAt };
  const lateRule = lateRuleText(assignment);
  const due = datesText(own, assignment.assignedDates, ({ dueAt }) =>
    dueAt === null
      ? text("assignments.noDue")
      : text("assignments.dueAt", { when: dateTimeIn(dueAt, timeZone) }),
  );
  return (
    <>
      {mine?.state === "upcoming" &&
        availableFrom !== null &&
        `${text("assignments.opensAt", { when: dateTimeIn(availableFrom, timeZone) })} · `}
      {due}
      {mine?.isOwnDate && ` (${text("assignments.yourDate")})`}
      {lateRule !== null && ` · ${lateRule}`} · {text("assignments.upTo", { count: assignment.pointsMax })}
    </>
  );
}
