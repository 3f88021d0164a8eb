/** The assignments of a course, with each student's own status or the instructors' to-do counts. */
import { useState } from "react";
import type { Assignment } from "../../contract.ts";
import { usePages } from "../../data.ts";
import { Paged } from "../../frame/loaded.tsx";
import { isOpen, useCourse } from "../../shared/course/course-context.ts";
import { useIsOpen } from "../../shared/course/if-open.tsx";
import { dateTimeIn } from "../../shared/dates/course-dates.ts";
import { PlaceLink, places } from "../../shared/links/place-link.tsx";
import { Select } from "../../ui/forms/choices.tsx";
import { Badge, EmptyState, type Tone } from "../../ui/pieces.tsx";
import { useText } from "../../ui/text.ts";
import { lateRuleText } from "../deadlines/late-rule.ts";
import "../messages.ts";
import "../../shared/grading/grading.css";
import "../assignments.css";

const filters = {
  student: ["all", "to_do", "handed_in", "graded", "missing"],
  staff: ["all", "to_grade", "unpublished"],
} as const;
type Filter = (typeof filters)["student" | "staff"][number];
const sorts = ["due", "newest", "title"] as const;

export function AssignmentsPage() {
  const text = useText();
  const course = useCourse();
  const [filter, setFilter] = useState<Filter>("all");
  const [sort, setSort] = useState<(typeof sorts)[number]>("due");
  const list = usePages("assignments.listAssignments", { courseId: course.courseId, filter, sort });
  const isBare = filter === "all" && list.data?.pages[0]?.items.length === 0;
  const create = course.mayTeach && isOpen(course) && (
    <PlaceLink look="primary" icon="plus" href={`${places.assignments(course.courseId)}/new`}>
      {text("assignments.create")}
    </PlaceLink>
  );
  return (
    <section className="section" aria-labelledby="assignments">
      <div className="row row-apart">
        <h2 id="assignments">{text("assignments.title")}</h2>
        {!isBare && create}
      </div>
      {!isBare && (
        <div className="row grading-bar">
          <Select
            label={text("show")}
            value={filter}
            onChange={setFilter}
            options={filters[course.mayTeach ? "staff" : "student"].map((value) => ({
              value,
              label: text(`assignments.filter.${value}`),
            }))}
          />
          <Select
            label={text("sortBy")}
            value={sort}
            onChange={setSort}
            options={sorts.map((value) => ({ value, label: text(`assignments.sort.${value}`) }))}
          />
        </div>
      )}
      <Paged of={list}>
        {(assignments) => {
          if (assignments.length > 0)
            return (
              <ul className="list">
                {assignments.map((assignment) => (
                  <AssignmentRow key={assignment.assignmentId} assignment={assignment} />
                ))}
              </ul>
            );
          if (filter !== "all") return <EmptyState icon="search" title={text("assignments.noneFit")} />;
          return (
            <EmptyState
              icon="task"
              title={text("assignments.none")}
              hint={text(course.mayTeach ? "assignments.noneTeach" : "assignments.noneStudent")}
            >
              {create}
            </EmptyState>
          );
        }}
      </Paged>
    </section>
  );
}

function AssignmentRow({ assignment }: { readonly assignment: Assignment }) {
  const text = useText();
  const { mine, counts } = assignment;
  return (
    <li>
      <div className="grow">
        <PlaceLink
          className="item-title"
          href={places.assignment(assignment.courseId, assignment.assignmentId)}
        >
          {assignment.title}
        </PlaceLink>
        <p className="faint">
          <AssignmentFacts assignment={assignment} />
        </p>
      </div>
      {assignment.state === "draft" && <Badge>{text("assignments.draft")}</Badge>}
      {mine !== null && <MyStateBadge state={mine.state} />}
      {counts !== null && assignment.state === "published" && <Counts counts={counts} />}
    </li>
  );
}

const toneOf: Readonly<Partial<Record<NonNullable<Assignment["mine"]>["state"], Tone>>> = {
  to_do: "accent",
  draft: "accent",
  handed_in: "good",
  late: "warm",
  graded: "good",
  missing: "danger",
};

export function MyStateBadge({ state }: { readonly state: NonNullable<Assignment["mine"]>["state"] }) {
  const text = useText();
  const isOpenCourse = useIsOpen();
  const tone = toneOf[state];
  // An archived course has nothing left to do.
  if (!isOpenCourse && (state === "to_do" || state === "upcoming")) return null;
  return <Badge {...(tone === undefined ? {} : { tone })}>{text(`assignments.mine.${state}`)}</Badge>;
}

/** Leaves out counts of 0. */
export function Counts({ counts }: { readonly counts: NonNullable<Assignment["counts"]> }) {
  const text = useText();
  const { expected, handedIn, toGrade, late, missing } = counts;
  return (
    <span className="assignment-counts">
      <Badge>{text("assignments.count.handedIn", { count: handedIn, total: expected })}</Badge>
      {toGrade > 0 && <Badge tone="warm">{text("assignments.count.toGrade", { count: toGrade })}</Badge>}
      {late > 0 && <Badge>{text("assignments.count.late", { count: late })}</Badge>}
      {missing > 0 && <Badge tone="danger">{text("assignments.count.missing", { count: missing })}</Badge>}
    </span>
  );
}

/** The due date, the late rule and the points in one line. */
export function AssignmentFacts({ assignment }: { readonly assignment: Assignment }) {
  const text = useText();
  const { mine, timeZone, availableFrom } = assignment;
  const dueAt = mine?.dueAt ?? assignment.dueAt;
  const lateRule = lateRuleText(assignment, text);
  const due =
    dueAt === null
      ? text("assignments.noDue")
      : text("assignments.dueAt", { when: dateTimeIn(dueAt, timeZone) });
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
