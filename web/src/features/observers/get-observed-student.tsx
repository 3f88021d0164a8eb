/** A student's page for observers: what's due, what's new, and their courses. */

import { Link, useParams } from "@tanstack/react-router";
import { Loaded } from "../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";
import { dateTimeIn } from "../../shared/dates/course-dates.ts";
import { Breadcrumbs } from "../../ui/breadcrumbs.tsx";
import { GuardianLink } from "../consent/privacy-links.tsx";
import "../progress/messages.ts";
import { Badge, EmptyState, PageHead, relativeText } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";
import "./observers.css";

type Observed = ReadOutput<"progress.getObservedStudent">;
const buckets = ["overdue", "today", "week", "later", "undated"] as const;

export function ObservedStudentPage() {
  const { studentId = "" } = useParams({ strict: false });
  const observed = useRead("progress.getObservedStudent", { studentId });
  return <Loaded of={observed}>{(data) => <ObservedStudent observed={data} />}</Loaded>;
}

function ObservedStudent({ observed }: { readonly observed: Observed }) {
  const { name } = observed.student;
  return (
    <>
      <PageHead
        title={name}
        path={
          <Breadcrumbs>
            <Link to="/">{text("observed.home")}</Link>
          </Breadcrumbs>
        }
        lead={<p className="soft">{text("observed.lead", { name })}</p>}
        actions={<GuardianLink studentId={observed.student.personId} />}
      />
      <div className="observed-person">
        <Due observed={observed} />
        <NewGrades observed={observed} />
      </div>
      <Courses observed={observed} />
    </>
  );
}

function Due({ observed: { due, timeZone } }: { readonly observed: Observed }) {
  return (
    <section className="section" aria-labelledby="due">
      <h2 id="due">{text("observed.due")}</h2>
      {due.length === 0 && <p className="soft">{text("observed.dueNothing")}</p>}
      {buckets.map((bucket) => {
        const items = due.filter((item) => item.bucket === bucket);
        if (items.length === 0) return null;
        return (
          <div key={bucket} className="stack-tight">
            <h3>{text(`today.bucket.${bucket}`)}</h3>
            <ul className="list">
              {items.map(({ assignmentId, title, courseCode, dueAt, isDone, isOwnDate }) => (
                <li key={assignmentId}>
                  <div className="grow">
                    <p className="item-title">{title}</p>
                    <p className="faint">
                      {[
                        courseCode,
                        ...(dueAt === null
                          ? []
                          : [text("observed.dueAt", { when: dateTimeIn(dueAt, timeZone) })]),
                        ...(isOwnDate ? [text("observed.ownDate")] : []),
                      ].join(" · ")}
                    </p>
                  </div>
                  {isDone ? (
                    <Badge tone="good">{text("observed.submitted")}</Badge>
                  ) : (
                    dueAt !== null && (
                      <Badge tone={bucket === "overdue" ? "danger" : "warm"}>{relativeText(dueAt)}</Badge>
                    )
                  )}
                </li>
              ))}
            </ul>
          </div>
        );
      })}
    </section>
  );
}

function NewGrades({ observed: { newGrades, student } }: { readonly observed: Observed }) {
  const studentId = student.personId;
  return (
    <section className="section" aria-labelledby="new-grades">
      <h2 id="new-grades">{text("observed.newGrades")}</h2>
      {newGrades.length === 0 ? (
        <p className="soft">{text("observed.newGradesNone")}</p>
      ) : (
        <ul className="list">
          {newGrades.map(({ subjectId, courseId, courseCode, title, at }) => (
            <li key={subjectId}>
              <div className="grow">
                <Link
                  to="/students/$studentId/courses/$studiedCourseId"
                  params={{ studentId, studiedCourseId: courseId }}
                  hash={`work-${subjectId}`}
                  className="item-title"
                >
                  {title}
                </Link>
                <p className="faint">
                  {courseCode} · {text("observed.released", { when: relativeText(at) })}
                </p>
              </div>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

function Courses({ observed: { courses, student } }: { readonly observed: Observed }) {
  const { personId: studentId, name } = student;
  return (
    <section className="section" aria-labelledby="courses">
      <h2 id="courses">{text("observed.courses")}</h2>
      {courses.length === 0 ? (
        <EmptyState icon="book" title={text("observed.coursesNone", { name })} />
      ) : (
        <ul className="list">
          {courses.map(({ courseId, code, title, isArchived }) => (
            <li key={courseId}>
              <div className="grow">
                <Link
                  to="/students/$studentId/courses/$studiedCourseId"
                  params={{ studentId, studiedCourseId: courseId }}
                  className="item-title"
                >
                  {title}
                </Link>
                <p className="faint">{code}</p>
              </div>
              {isArchived && <Badge>{text("observed.archived")}</Badge>}
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
