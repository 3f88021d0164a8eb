/** The assignments of a course, with each student's own status or the instructors' to-do counts. */
import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import type { Assignment } from "../../../client/contract.ts";
import { usePages } from "../../../client/data.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { PlaceLink, places } from "../../../shared/links/place-link.tsx";
import { Badge, EmptyState } from "../../../ui/elements.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { text } from "../../../ui/text.ts";
import { AssignmentFacts, Counts, MyStateBadge } from "./assignment-facts.tsx";
import "../messages.ts";
import "../../../shared/grading/grading.css";
import "../assignments.css";

const filters = {
  student: ["all", "to_do", "submitted", "graded", "missing"],
  staff: ["all", "to_grade", "unpublished"],
} as const;
type Filter = (typeof filters)["student" | "staff"][number];
const sorts = ["due", "newest", "title"] as const;

export function AssignmentsPage() {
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
