/** A student's assignments and grades, for observers. */

import { Paged } from "../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { usePages } from "../../client/data.ts";
import { dateTimeIn } from "../../shared/dates/course-dates.ts";
import { StepsLine } from "../../shared/grading/grade-steps.tsx";
import { pointsText } from "../../shared/grading/points-text.ts";
import { RubricResult } from "../../shared/grading/rubric-result.tsx";
import { Markdown } from "../../shared/markdown/markdown.tsx";
import "../progress/messages.ts";
import { stateTones } from "../../shared/state-tones.ts";
import { Badge, EmptyState } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";

type Work = ReadOutput<"assignments.listObservedWork">["items"][number];
type Grade = NonNullable<Work["grade"]>;

export function ObservedWork({
  courseId,
  student,
  timeZone,
}: {
  readonly courseId: string;
  readonly student: { readonly personId: string; readonly name: string };
  readonly timeZone: string;
}) {
  const work = usePages("assignments.listObservedWork", { courseId, studentId: student.personId });
  return (
    <section className="stack" aria-labelledby="work">
      <h2 id="work">{text("observed.work")}</h2>
      <Paged of={work}>
        {(items) =>
          items.length === 0 ? (
            <EmptyState icon="task" title={text("observed.workNone")} />
          ) : (
            <ul className="stack">
              {items.map((each) => (
                <li key={each.assignmentId} id={`work-${each.assignmentId}`} className="card stack-tight">
                  <WorkCard work={each} name={student.name} timeZone={timeZone} />
                </li>
              ))}
            </ul>
          )
        }
      </Paged>
    </section>
  );
}

function WorkCard({
  work,
  name,
  timeZone,
}: {
  readonly work: Work;
  readonly name: string;
  readonly timeZone: string;
}) {
  const { title, state, dueAt, isOwnDate, receivedAt, grade, steps, pointsMax } = work;
  const points = steps?.points ?? grade?.points;
  const tone = stateTones[state];
  const facts = [
    dueAt === null ? text("observed.undated") : text("observed.dueAt", { when: dateTimeIn(dueAt, timeZone) }),
    ...(isOwnDate ? [text("observed.ownDate")] : []),
    ...(receivedAt === null ? [] : [text("observed.receivedAt", { when: dateTimeIn(receivedAt, timeZone) })]),
  ];
  return (
    <>
      <div className="row row-apart">
        <h3>{title}</h3>
        <span className="row">
          {points !== undefined && (
            <strong className="number">
              {pointsText(points)} / {pointsText(pointsMax)}
            </strong>
          )}
          <Badge {...(tone === undefined ? {} : { tone })}>{text(`progress.state.${state}`)}</Badge>
        </span>
      </div>
      <p className="faint">{facts.join(" · ")}</p>
      <StepsLine steps={steps} />
      {grade !== null && <Feedback grade={grade} name={name} timeZone={timeZone} />}
    </>
  );
}

function Feedback({
  grade,
  name,
  timeZone,
}: {
  readonly grade: Grade;
  readonly name: string;
  readonly timeZone: string;
}) {
  const files = grade.feedbackFiles.length;
  return (
    <div className="stack-tight">
      {grade.levels.length > 0 && <RubricResult levels={grade.levels} />}
      {grade.feedback.trim() !== "" && (
        <>
          <h4>{text("observed.feedback")}</h4>
          <Markdown source={grade.feedback} />
        </>
      )}
      {files > 0 && <p className="soft">{text("observed.feedbackFiles", { count: files, name })}</p>}
      <p className="faint">
        {text("observed.gradedBy", { name: grade.gradedBy.name, when: dateTimeIn(grade.gradedAt, timeZone) })}
      </p>
    </div>
  );
}
