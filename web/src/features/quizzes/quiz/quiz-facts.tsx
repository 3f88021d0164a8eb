/** What lists and headings say about a quiz. */

import { datesText, dateTimeIn } from "../../../shared/dates/course-dates.ts";
import { pointsText } from "../../../shared/grading/points-text.ts";
import { Badge, type Tone } from "../../../ui/elements.tsx";
import { inOneLine } from "../../../ui/list-text.ts";
import { text } from "../../../ui/text.ts";
import type { QuizSummary } from "./quiz-context.ts";
import "./messages.ts";

/** "20 questions · 24 points". */
export function sizeText({ itemCount, pointsMax }: QuizSummary): string {
  return `${text("quiz.questions", { count: itemCount })} · ${text("quiz.points", { count: pointsMax })}`;
}

/** Its size, time limit and dates in one line. */
export function factsText(quiz: QuizSummary, timeZone: string): string {
  const { opensAt, closesAt, timeLimitMinutes } = quiz.rules;
  const now = Date.now();
  const describe = ({ opensAt, closesAt }: Pick<QuizSummary["rules"], "opensAt" | "closesAt">) =>
    inOneLine(
      opensAt !== null && opensAt > now && text("quiz.opensOn", { when: dateTimeIn(opensAt, timeZone) }),
      closesAt !== null &&
        text(closesAt > now ? "quiz.closesOn" : "quiz.closedOn", { when: dateTimeIn(closesAt, timeZone) }),
    );
  return inOneLine(
    sizeText(quiz),
    timeLimitMinutes !== null && text("quiz.minutes", { count: timeLimitMinutes }),
    datesText({ opensAt, closesAt }, quiz.assignedDates, describe),
  );
}

/** "7.5 of 10". */
export function gradeText(points: number, pointsMax: number): string {
  return text("quiz.pointsOf", { points: pointsText(points), max: pointsText(pointsMax) });
}

type State = NonNullable<QuizSummary["mine"]>["state"];
const tones: Partial<Record<State, Tone>> = {
  draft: "accent",
  submitted: "good",
  graded: "good",
  missing: "danger",
};

export function StateBadge({ state }: { readonly state: State }) {
  return <Badge tone={tones[state]}>{text(`quiz.state.${state}`)}</Badge>;
}

/** A student's state or grade, or the counts for instructors. */
export function QuizBadges({ quiz }: { readonly quiz: QuizSummary }) {
  const { mine, counts } = quiz;
  return (
    <span className="quiz-badges">
      {!quiz.isPublished && <Badge>{text("quiz.draft")}</Badge>}
      {!quiz.isGraded && <Badge>{text("quiz.practice")}</Badge>}
      {mine !== null && mine.state !== "graded" && <StateBadge state={mine.state} />}
      {mine?.points != null && <Badge tone="good">{gradeText(mine.points, quiz.pointsMax)}</Badge>}
      {counts !== null && quiz.isPublished && (
        <>
          <Badge>{text("quiz.submitted", { count: counts.submitted, total: counts.students })}</Badge>
          {counts.inProgress > 0 && (
            <Badge tone="accent">{text("quiz.inProgress", { count: counts.inProgress })}</Badge>
          )}
          {counts.toGrade > 0 && <Badge tone="warm">{text("quiz.toGrade", { count: counts.toGrade })}</Badge>}
        </>
      )}
    </span>
  );
}
