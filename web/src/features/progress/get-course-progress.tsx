/** A student's progress in a course. */
import { Link, useParams } from "@tanstack/react-router";
import { Loaded } from "../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../client/contract.ts";
import { useRead } from "../../client/data.ts";
import { useCourse } from "../../shared/course/course-context.ts";
import { LockReasons } from "../../shared/course/lock-reasons.tsx";
import { dateTimeIn } from "../../shared/dates/course-dates.ts";
import { iconOf } from "../../shared/features.ts";
import { lazyPart } from "../../shared/lazy-part.ts";
import { PlaceLink } from "../../shared/links/place-link.tsx";
import { Badge, EmptyState, Skeleton } from "../../ui/elements.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Notice } from "../../ui/notice.tsx";
import { ProgressBar } from "../../ui/progress.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";
import "./progress.css";
import { stateTones } from "../../shared/state-tones.ts";

type Progress = ReadOutput<"progress.getCourseProgress">;
type Item = Progress["modules"][number]["items"][number];

// Loaded separately, because students never see these.
const ClassPage = lazyPart(async () => (await import("./dashboard/class-page.tsx")).ClassPage, <Skeleton />);
const ReachOut = lazyPart(async () => (await import("./interventions/record-intervention.tsx")).ReachOut);
const RecordDisclosure = lazyPart(
  async () => (await import("../consent/record-disclosure.tsx")).RecordDisclosure,
);

/** Students see their own progress; instructors see everyone's. */
export function ProgressPage() {
  const { courseId, mayTeach } = useCourse();
  return mayTeach ? <ClassPage courseId={courseId} /> : <OneProgress courseId={courseId} />;
}

export function StudentProgressPage() {
  const { courseId, mayTeach, state } = useCourse();
  const { studentId = "" } = useParams({ strict: false });
  const student = useRead("progress.getCourseProgress", { courseId, studentId }).data?.student;
  return (
    <div className="stack">
      <div className="row row-apart">
        <Link to="/courses/$courseId/progress" params={{ courseId }} search={{ view: "students" }}>
          {text("progress.back")}
        </Link>
        {mayTeach && state !== "archived" && student !== undefined && (
          <div className="row">
            <RecordDisclosure courseId={courseId} person={student} />
            <ReachOut courseId={courseId} student={student} />
          </div>
        )}
      </div>
      <OneProgress courseId={courseId} studentId={studentId} />
    </div>
  );
}

export function OneProgress({
  courseId,
  studentId,
  isObserved = false,
}: {
  readonly courseId: string;
  readonly studentId?: string;
  /** Observers can read everything here but not open it. */
  readonly isObserved?: boolean;
}) {
  const input = studentId === undefined ? { courseId } : { courseId, studentId };
  const progress = useRead("progress.getCourseProgress", input);
  return (
    <section className="stack" aria-labelledby="progress">
      <h2 id="progress">
        {studentId === undefined
          ? text("progress.own")
          : text("progress.of", { name: progress.data?.student.name ?? "…" })}
      </h2>
      <Loaded of={progress}>
        {(data) => <View progress={data} isOwn={studentId === undefined} isObserved={isObserved} />}
      </Loaded>
    </section>
  );
}

function View({
  progress,
  isOwn,
  isObserved,
}: {
  readonly progress: Progress;
  readonly isOwn: boolean;
  readonly isObserved: boolean;
}) {
  const { count, next, modules, unnamed } = progress;
  const { courseId } = progress.course;
  if (count.percent === null && modules.length === 0)
    return <EmptyState icon="book" title={text("progress.nothing")} />;
  return (
    <div className="stack-wide">
      <div className="stack">
        <div className="card stack-tight">
          <ProgressBar
            label={text("progress.title")}
            percent={count.percent ?? 0}
            detail={
              count.percent === null
                ? text("progress.nothing")
                : text("progress.percent", { percent: count.percent })
            }
          />
          <p>{text("progress.counted", { ...count, percent: count.percent ?? 0 })}</p>
          {unnamed > 0 && <p className="faint">{text("progress.unnamed", { count: unnamed })}</p>}
        </div>
        {isOwn && (
          <Notice tone={next?.why === "overdue" ? "warm" : "accent"} title={text("progress.next")}>
            {next === null ? (
              <p>{text("progress.allDone")}</p>
            ) : (
              <p className="row row-apart">
                <span>{text(`progress.why.${next.why}`)}</span>
                <PlaceLink href={addressOf(next.item)} look="primary" icon="play">
                  {next.item.title}
                </PlaceLink>
              </p>
            )}
          </Notice>
        )}
      </div>
      {modules.map(({ moduleId, title, heading, items }) => (
        <section key={moduleId ?? "general"} className="section">
          <div className="row row-apart">
            <h3>
              {heading !== null && <span className="faint">{heading} · </span>}
              {moduleId === null ? text("progress.general") : title}
            </h3>
            <span className="soft number">
              {text("progress.done", {
                done: items.filter(({ isDone, isCounted }) => isDone && isCounted).length,
                all: items.filter(({ isCounted }) => isCounted).length,
              })}
            </span>
          </div>
          <ul className="list">
            {items.map((item) => (
              <li key={item.id}>
                <ItemLine
                  item={item}
                  courseId={courseId}
                  timeZone={progress.timeZone}
                  isObserved={isObserved}
                />
              </li>
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
}

function addressOf({ path, place, state }: Item): string {
  return `${path}${place !== null && state === "opened" ? `#page=${place}` : ""}`;
}

function ItemLine({
  item,
  courseId,
  timeZone,
  isObserved,
}: {
  readonly item: Item;
  readonly courseId: string;
  readonly timeZone: string;
  readonly isObserved: boolean;
}) {
  const tone = stateTones[item.state];
  return (
    <>
      <Icon name={item.isDone ? "check" : iconOf(item.kind)} />
      <div className="grow">
        {isObserved ? (
          <p className="item-title">{item.title}</p>
        ) : (
          <PlaceLink className="item-title" href={addressOf(item)}>
            {item.title}
          </PlaceLink>
        )}
        {item.dueAt !== null && (
          <p className="faint">{text("today.dueAt", { when: dateTimeIn(item.dueAt, timeZone) })}</p>
        )}
        {item.state === "locked" && !isObserved && <LockReasons material={{ courseId, locks: item.locks }} />}
        {!item.isCounted && item.state !== "excused" && (
          <p className="faint">{text("progress.notCounted")}</p>
        )}
      </div>
      <Badge {...(tone === undefined ? {} : { tone })}>{text(`progress.state.${item.state}`)}</Badge>
    </>
  );
}
