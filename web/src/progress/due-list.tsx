/** What's due, grouped by day in the reader's time zone. */
import { dateTimeIn } from "../assignments/deadlines/course-dates.ts";
import { PlaceLink } from "../materials/material/place-link.tsx";
import { Badge, relativeText } from "../ui/pieces.tsx";
import { useText } from "../ui/text.ts";
import type { Today } from "./get-today.tsx";

type Due = Today["due"][number];
const buckets = ["overdue", "today", "week", "later", "undated"] as const;

export function DueList({ today: { due } }: { readonly today: Today }) {
  const text = useText();
  return (
    <section className="section" aria-labelledby="due">
      <h2 id="due">{text("today.due")}</h2>
      {due.length === 0 && <p className="soft">{text("today.dueNone")}</p>}
      {buckets.map((bucket) => {
        const items = due.filter((item) => item.bucket === bucket);
        if (items.length === 0) return null;
        return (
          <div key={bucket} className="stack-tight">
            <h3>{text(`today.bucket.${bucket}`)}</h3>
            <ul className="list">
              {items.map((item) => (
                <li key={item.assignmentId} {...(item.isDone ? { "data-done": "" } : {})}>
                  <DueLine item={item} />
                </li>
              ))}
            </ul>
          </div>
        );
      })}
    </section>
  );
}

function DueLine({ item }: { readonly item: Due }) {
  const text = useText();
  const { dueAt, untilAt, isDone, isOwnDate, state } = item;
  const isClosed = untilAt !== null && untilAt < Date.now();
  const facts = [
    item.courseCode,
    ...(dueAt === null ? [] : [text("today.dueAt", { when: dateTimeIn(dueAt, item.timeZone) })]),
    ...(isOwnDate ? [text("today.ownDate")] : []),
    ...(state === "draft" ? [text("today.draft")] : []),
    ...(item.bucket === "overdue" && isClosed ? [text("today.closed")] : []),
    ...(item.bucket === "overdue" && untilAt !== null && !isClosed
      ? [text("today.closesAt", { when: dateTimeIn(untilAt, item.timeZone) })]
      : []),
  ];
  return (
    <>
      <div className="grow">
        <PlaceLink className="item-title" href={item.path}>
          {isDone ? <s>{item.title}</s> : item.title}
        </PlaceLink>
        <p className="faint">{facts.join(" · ")}</p>
      </div>
      {isDone ? (
        <Badge tone="good">{text("today.done")}</Badge>
      ) : (
        dueAt !== null && (
          <Badge tone={item.bucket === "overdue" ? "danger" : "warm"}>{relativeText(dueAt)}</Badge>
        )
      )}
    </>
  );
}
