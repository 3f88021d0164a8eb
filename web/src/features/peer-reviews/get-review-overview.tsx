/** Who is behind with their reviews, and where reviewers disagree. */
import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";
import { SectionFilter, useSectionFilter } from "../../shared/course/section-filter.tsx";
import { dateTimeIn } from "../../shared/dates/course-dates.ts";
import { pointsText } from "../../shared/grading/points-text.ts";
import { submissionColumn } from "../../shared/grading/submission-column.tsx";
import { PlaceLink } from "../../shared/links/place-link.tsx";
import { StudentName } from "../../shared/people/student-name.tsx";
import { Figures } from "../../shared/work/figures.tsx";
import { Badge, EmptyState } from "../../ui/elements.tsx";
import { listText } from "../../ui/list-text.ts";
import { Notice } from "../../ui/notice.tsx";
import { Segments } from "../../ui/segments.tsx";
import { Table } from "../../ui/table.tsx";
import { text } from "../../ui/text.ts";
import { type RoundProps, reviewPath } from "./round.ts";
import "../../shared/grading/grading.css";
import "./messages.ts";

type Lists = ReadOutput<"reviews.getReviewOverview">;
const views = ["reviewers", "submissions"] as const;

export function Overview(props: RoundProps) {
  const { roundId, reviewsEach } = props.round;
  const found = useRead("reviews.getReviewOverview", { roundId, ...useSectionFilter(props.courseId) });
  const [view, setView] = useState<(typeof views)[number]>("reviewers");
  return (
    <div className="stack">
      <div className="row grading-bar">
        <SectionFilter courseId={props.courseId} />
      </div>
      <Loaded of={found}>
        {({ hidesNames, lacksDueDate, reviewers, submissions }) => {
          const active = reviewers.filter(({ assigned }) => assigned > 0);
          const figures = [
            ["peer.finished", active.filter(({ submitted, assigned }) => submitted === assigned)],
            [
              "peer.working",
              active.filter(({ submitted, assigned, isOverdue }) => submitted < assigned && !isOverdue),
            ],
            ["peer.overdue", active.filter(({ isOverdue }) => isOverdue)],
          ] as const;
          return (
            <div className="stack">
              {lacksDueDate && <Notice tone="warm">{text("peer.noDueDate")}</Notice>}
              {active.length === 0 ? (
                <EmptyState
                  icon="clock"
                  title={text(hidesNames ? "peer.namesHidden" : "peer.waiting")}
                  hint={text("peer.waitingHint")}
                />
              ) : (
                <>
                  {active.every(({ assigned }) => assigned < reviewsEach) && (
                    <Notice>{text("peer.tooFew", { number: reviewsEach })}</Notice>
                  )}
                  <Figures of={figures.map(([label, students]) => [text(label), String(students.length)])} />
                  <div>
                    <Segments
                      label={text("peer.show")}
                      value={view}
                      onChange={setView}
                      options={views.map((value) => ({ value, label: text(`peer.${value}`) }))}
                    />
                  </div>
                  {view === "reviewers" ? (
                    <Reviewers {...props} rows={reviewers} />
                  ) : (
                    <>
                      <p className="soft">{text("peer.disagreementHint")}</p>
                      <Submissions {...props} rows={submissions} />
                    </>
                  )}
                </>
              )}
            </div>
          );
        }}
      </Loaded>
    </div>
  );
}

function Reviewers({ rows, timeZone }: RoundProps & { readonly rows: Lists["reviewers"] }) {
  return (
    <Table
      caption={text("peer.reviewers")}
      rows={rows}
      keyOf={({ student }) => student.personId}
      columns={[
        { title: text("peer.student"), isLead: true, cell: ({ student }) => <StudentName {...student} /> },
        {
          title: text("peer.reviews"),
          cell: ({ hasSubmitted, submitted, assigned, isOverdue, isLate }) => (
            <span className="row">
              {assigned > 0
                ? text("peer.progress", { submitted, assigned })
                : text(hasSubmitted ? "peer.waiting" : "peer.noOwnWork")}
              {isOverdue && <Badge tone="danger">{text("peer.overdue")}</Badge>}
              {isLate && <Badge tone="warm">{text("peer.late")}</Badge>}
            </span>
          ),
        },
        {
          title: text("peer.dueDate"),
          cell: ({ dueAt }) => (dueAt === null ? null : dateTimeIn(dueAt, timeZone)),
        },
      ]}
    />
  );
}

function Submissions({ rows, courseId, round }: RoundProps & { readonly rows: Lists["submissions"] }) {
  return (
    <Table
      caption={text("peer.submissions")}
      rows={rows}
      keyOf={({ submissionId }) => submissionId}
      columns={[
        {
          title: text("peer.student"),
          isLead: true,
          cell: ({ authors }) => (
            <span className="row">
              {authors.map((author) => (
                <StudentName key={author.personId} {...author} />
              ))}
            </span>
          ),
        },
        submissionColumn<Lists["submissions"][number]>(
          { courseId, assignmentId: round.assignmentId },
          ({ authors }) => listText(authors.map(({ name }) => name)),
        ),
        {
          title: text("peer.reviews"),
          cell: ({ reviews, pending }) => (
            <span className="row">
              {reviews.map(({ reviewId, points, isHidden }, at) => {
                const label =
                  points === null
                    ? text("peer.reviewNumber", { number: at + 1 })
                    : text("peer.rating", { points: pointsText(points) });
                return (
                  <PlaceLink key={reviewId} href={reviewPath(courseId, reviewId)}>
                    {isHidden ? text("peer.state.hidden") : label}
                  </PlaceLink>
                );
              })}
              {pending > 0 && <span className="faint">{text("peer.pending", { number: pending })}</span>}
            </span>
          ),
        },
        {
          title: text("peer.disagreement"),
          cell: ({ gap, disputedCriterion: criterion }) =>
            criterion === null ? null : text("peer.gap", { points: pointsText(gap), criterion }),
        },
      ]}
    />
  );
}
