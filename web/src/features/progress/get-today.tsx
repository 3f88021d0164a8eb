/** The home page's lists: what's due, what's new, what to continue reading, and what instructors need to do. */

import { useEffect } from "react";
import { command } from "../../client/client.ts";
import type { ReadOutput } from "../../client/contract.ts";
import { newsKinds } from "../../shared/features.ts";
import { PlaceLink, places } from "../../shared/links/place-link.tsx";
import { Line, ShortList } from "../../shared/short-list.tsx";
import { Badge, dateTimeText, relativeText } from "../../ui/elements.tsx";
import { useMedia } from "../../ui/media.ts";
import { labelOf, text } from "../../ui/text.ts";
import { DueList } from "./due-list.tsx";
import "./messages.ts";
import "./progress.css";

const dayMs = 86_400_000;

export type Today = ReadOutput<"progress.getToday">;

interface ListProps {
  readonly today: Today;
  /** Leaves out the code of the course. */
  readonly isInCourse?: boolean;
}

const phone = "(width < 40rem)";

/** A phone's first screen only has room for one list, so what is due goes above everything else there. */
export function useIsDueFirst(today: Today | undefined): boolean {
  return useMedia(phone) && today?.due.some(({ isDone }) => !isDone) === true;
}

/** The main column of a home page. */
export function ToDo({ today, isInCourse = false }: ListProps) {
  useVisit(today.recordsVisit);
  const isDueFirst = useIsDueFirst(today);
  return (
    <>
      {today.teaches && <Waiting today={today} isInCourse={isInCourse} />}
      {today.studies && <Continue today={today} isInCourse={isInCourse} />}
      {today.studies && !isDueFirst && <DueList today={today} isInCourse={isInCourse} />}
    </>
  );
}

/** What can be joined right now. It goes at the top of a home page. */
export function LiveNow({ today: { live = [] }, isInCourse }: ListProps) {
  if (live.length === 0) return null;
  return (
    <ul className="list live-now" aria-label={text("today.live")}>
      {live.map(({ path, title, courseCode }) => (
        <li key={path}>
          <Badge tone="danger">{text("today.live")}</Badge>
          <Line href={path} title={title} facts={[!isInCourse && courseCode]} />
          <PlaceLink href={path} look="plain" icon="camera">
            {text("today.act.join")}
          </PlaceLink>
        </li>
      ))}
    </ul>
  );
}

/** Records the visit once. The page neither waits for this nor changes because of it. */
function useVisit(isNew: boolean): void {
  useEffect(() => {
    if (isNew) command("progress.recordVisit", {}).catch(() => undefined);
  }, [isNew]);
}

function Continue({ today: { reading }, isInCourse }: ListProps) {
  if (reading.length === 0) return null;
  return (
    <section className="section" aria-labelledby="continue">
      <h2 id="continue">{text("today.continue")}</h2>
      <ul className="list">
        {reading.map(({ materialId, courseId, courseCode, title, place, pages, openedAt }, at) => {
          const isPaged = pages !== null && place !== null;
          const href = `${places.material(courseId, materialId)}${isPaged ? `#page=${place}` : ""}`;
          const facts = [
            !isInCourse && courseCode,
            isPaged && text("today.continueAt", { page: place, pages }),
            text("today.opened", { when: relativeText(openedAt) }),
          ];
          return (
            <li key={materialId}>
              <Line href={href} title={title} facts={facts} />
              {at === 0 && (
                <PlaceLink href={href} look="plain">
                  {text("today.act.continue")}
                </PlaceLink>
              )}
            </li>
          );
        })}
      </ul>
    </section>
  );
}

export function News({ today: { news, newsSince }, isInCourse }: ListProps) {
  return (
    <section className="section" aria-labelledby="news">
      <h2 id="news">{text("today.news", { when: dateTimeText(newsSince, true) })}</h2>
      <ShortList none={text("today.newsNone")}>
        {news.map(({ kind, subjectId, path, title, courseCode, at }) => (
          <li key={`${kind} ${subjectId}`}>
            <Line href={path} title={title} facts={[!isInCourse && courseCode, relativeText(at)]} />
            <Badge tone={newsKinds.get(kind)?.tone}>{labelOf(`today.kind.${kind}`)}</Badge>
          </li>
        ))}
      </ShortList>
    </section>
  );
}

/** Everything that waits for an instructor, longest first. */
function Waiting({ today: { grading, regradeRequests = [], threads, cards = [] }, isInCourse }: ListProps) {
  const tasks = [
    ...grading.map(({ path, toGrade, toRelease, ...work }) => ({
      ...work,
      href: path,
      act: toGrade > 0 ? ("grade" as const) : ("release" as const),
      facts: [
        toGrade > 0 && text("today.toGrade", { count: toGrade }),
        toRelease > 0 && text("today.toRelease", { count: toRelease }),
        // For anonymous work, the server only gives the day, so shorter waits would be wrong.
        Date.now() - work.waitingSince > dayMs &&
          text("today.since", { when: relativeText(work.waitingSince) }),
      ],
    })),
    ...regradeRequests.map(({ path, count, ...work }) => ({
      ...work,
      href: path,
      act: "answer" as const,
      facts: [
        text("today.regradeRequests", { count }),
        text("today.since", { when: relativeText(work.waitingSince) }),
      ],
    })),
    ...threads.map((thread) => ({
      ...thread,
      href: `/courses/${thread.courseId}/forum/${thread.threadId}`,
      act: "answer" as const,
      facts: [text("today.asked", { when: relativeText(thread.waitingSince) })],
    })),
    // No student is waiting for these, so they come last.
    ...cards.map(({ path, count, courseCode }) => ({
      courseCode,
      title: text("today.cards"),
      href: path,
      act: "review" as const,
      waitingSince: Number.MAX_SAFE_INTEGER,
      facts: [text("today.toReview", { number: count })],
    })),
  ].sort((one, other) => one.waitingSince - other.waitingSince);
  return (
    <section className="section" aria-labelledby="waiting">
      <h2 id="waiting">{text("today.waiting")}</h2>
      <ShortList none={text("today.waitingNone")}>
        {tasks.map(({ href, title, courseCode, facts, act }, at) => (
          <li key={href}>
            <Line href={href} title={title} facts={[!isInCourse && courseCode, ...facts]} />
            <PlaceLink href={href} look={at === 0 ? "primary" : "plain"}>
              {text(`today.act.${act}`)}
            </PlaceLink>
          </li>
        ))}
      </ShortList>
    </section>
  );
}
