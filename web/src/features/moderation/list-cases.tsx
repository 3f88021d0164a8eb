/** The queue of a course. Abuse, distress and frustration each have their own list. */
import { Link, useParams } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded, Paged } from "../../app/frame/loaded.tsx";
import type { Course, ReadOutput } from "../../client/contract.ts";
import { usePages, useRead } from "../../client/data.ts";
import { useCourse } from "../../shared/course/course-context.ts";
import { lazyPart } from "../../shared/lazy-part.ts";
import { useArrival } from "../../ui/arrival.ts";
import { EmptyState } from "../../ui/elements.tsx";
import { Folded } from "../../ui/folded.tsx";
import { Segments } from "../../ui/segments.tsx";
import { labelOf, text } from "../../ui/text.ts";
import { type Case, CaseCard } from "./decide-case.tsx";
import { SupportContact } from "./set-support-contact.tsx";
import "./messages.ts";
import "./moderation.css";

const ForumHealth = lazyPart(
  async () => (await import("../forum/discussions/get-forum-health.tsx")).ForumHealth,
);

export function ModerationPage() {
  const course = useCourse();
  const overview = useRead("moderation.summarizeQueue", { courseId: course.courseId });
  return <Loaded of={overview}>{(loaded) => <Queue course={course} overview={loaded} />}</Loaded>;
}

interface QueueProps {
  readonly course: Course;
  readonly overview: ReadOutput<"moderation.summarizeQueue">;
}

function Queue({ course, overview }: QueueProps) {
  const openCount = (concern: Case["concern"]) =>
    overview.open.find((each) => each.concern === concern)?.count ?? 0;
  const [concern, setConcern] = useState<Case["concern"]>(openCount("distress") > 0 ? "distress" : "abuse");
  const [shown, setShown] = useState<"open" | "decided">("open");
  const decided = shown === "decided";
  const cases = usePages("moderation.listCases", { courseId: course.courseId, concern, decided });
  // Distress cases go to the support contact. Other staff only get those that are about the contact, so they usually don't see this list.
  const concerns = (["abuse", "distress", "frustration"] as const).filter(
    (each) => each !== "distress" || overview.isSupportContact || openCount(each) > 0 || each === concern,
  );
  useArrival(true);
  const isStandIn = concern === "distress" && !overview.isSupportContact;
  return (
    <section className="stack moderation" aria-label={text("moderation.title")}>
      <div className="row row-apart">
        <Segments
          label={text("moderation.concern")}
          options={concerns.map((value) => {
            const [name, count] = [text(`moderation.concern.${value}`), openCount(value)];
            return { value, label: count === 0 ? name : text("moderation.counted", { name, count }) };
          })}
          value={concern}
          onChange={setConcern}
        />
        <Segments
          label={text("show")}
          options={(["open", "decided"] as const).map((value) => ({
            value,
            label: text(`moderation.${value}`),
          }))}
          value={shown}
          onChange={setShown}
        />
      </div>
      {!decided && (
        <p className="soft">{text(isStandIn ? "moderation.intro.standIn" : `moderation.intro.${concern}`)}</p>
      )}
      <Paged of={cases}>
        {(items: readonly Case[]) =>
          items.length === 0 ? (
            <EmptyState icon="check" title={text(`moderation.empty.${decided ? "decided" : concern}`)} />
          ) : (
            <ul className="stack">
              {items.map((item) => (
                <li key={item.caseId}>
                  <CaseCard item={item} course={course} />
                </li>
              ))}
            </ul>
          )
        }
      </Paged>
      <SupportContact course={course} overview={overview} />
      <Folded id="trends" title={labelOf("action.forumHealth")}>
        <ForumHealth />
      </Folded>
    </section>
  );
}

/** One case, opened from a notification. */
export function CasePage() {
  const course = useCourse();
  const { caseId = "" } = useParams({ strict: false });
  const item = useRead("moderation.getCase", { caseId });
  const overview = useRead("moderation.summarizeQueue", { courseId: course.courseId }).data;
  return (
    <section className="stack moderation" aria-label={text("moderation.title")}>
      <Loaded of={item}>
        {(loaded) => (
          <>
            {loaded.concern === "distress" && overview !== undefined && (
              <p className="soft">
                {text(overview.isSupportContact ? "moderation.intro.distress" : "moderation.intro.standIn")}
              </p>
            )}
            <CaseCard item={loaded} course={course} />
          </>
        )}
      </Loaded>
      <p>
        <Link to="/courses/$courseId/moderation" params={{ courseId: course.courseId }}>
          {text("moderation.all")}
        </Link>
      </p>
    </section>
  );
}
