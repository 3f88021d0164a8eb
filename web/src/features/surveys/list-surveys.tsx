/** Surveys in the list of quizzes. */

import type { ReadOutput } from "../../client/contract.ts";
import { datesText, dateTimeIn } from "../../shared/dates/course-dates.ts";
import { PlaceLink } from "../../shared/links/place-link.tsx";
import { surveyPath } from "../../shared/links/quiz-path.ts";
import { Badge } from "../../ui/elements.tsx";
import { inOneLine } from "../../ui/list-text.ts";
import { text } from "../../ui/text.ts";
import "./messages.ts";

export type Survey = ReadOutput<"surveys.getSurvey">;

interface ListedProps {
  readonly survey: ReadOutput<"surveys.listSurveys">["items"][number];
  readonly timeZone: string;
}

export function SurveyRow({ survey, timeZone }: ListedProps) {
  return (
    <li>
      <div className="grow">
        <PlaceLink className="item-title" href={surveyPath(survey)}>
          {survey.title}
        </PlaceLink>
        <p className="faint">
          <SurveyFacts survey={survey} timeZone={timeZone} />
        </p>
      </div>
      <SurveyBadge survey={survey} />
    </li>
  );
}

export function SurveyFacts({
  survey: { isAnonymous, points, opensAt, closesAt, assignedDates },
  timeZone,
}: ListedProps) {
  return inOneLine(
    text(isAnonymous ? "surveys.anonymous" : "surveys.named"),
    points > 0 && text("surveys.pointsFact", { points }),
    datesText({ opensAt, closesAt }, assignedDates, ({ opensAt, closesAt }) =>
      inOneLine(
        opensAt !== null && text("surveys.opensAt", { when: dateTimeIn(opensAt, timeZone) }),
        closesAt !== null && text("surveys.closesAt", { when: dateTimeIn(closesAt, timeZone) }),
      ),
    ),
  );
}

export function SurveyBadge({ survey: { state, hasAnswered } }: Pick<ListedProps, "survey">) {
  if (hasAnswered) return <Badge tone="good">{text("surveys.answered")}</Badge>;
  return <Badge tone={state === "open" ? "accent" : undefined}>{text(`surveys.state.${state}`)}</Badge>;
}
