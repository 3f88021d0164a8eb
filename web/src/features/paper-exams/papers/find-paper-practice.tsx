/** Under an answer that lost points: the slide that teaches it, and a problem to try. */

import { useLocation } from "@tanstack/react-router";
import { useRead } from "../../../client/data.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { withWayBack } from "../../../shared/links/way-back.ts";
import { passageName, TeachingPassage } from "../../../shared/originals/teaching-passage.tsx";
import { text } from "../../../ui/text.ts";

/** The suggestion loads after the page, too late for the browser to scroll to it when a student comes back from its problem. */
const showOnReturn = (element: HTMLElement | null) => void element?.scrollIntoView({ block: "center" });

export function Practice(question: Readonly<Record<"examId" | "questionId", string>>) {
  // The suggestion is optional, so there is no placeholder while it loads, and no error if it fails.
  const { passage, problem } = useRead("paper-exams.findPaperPractice", question, { live: false }).data ?? {};
  const { pathname, hash } = useLocation();
  const id = `practice-${question.questionId}`;
  if (!passage && !problem) return null;
  return (
    <div className="paper-practice" id={id} ref={hash === id ? showOnReturn : undefined}>
      {passage && (
        <div className="stack-tight">
          <h3>{text("paper.whereTaught")}</h3>
          <TeachingPassage passage={passage} className="paper-passage" />
          <p>
            <PlaceLink href={passage.path}>
              <bdi>{passageName(passage)}</bdi>
            </PlaceLink>
          </p>
        </div>
      )}
      {problem && (
        <div className="stack-tight">
          <h3>{text("paper.problemToTry")}</h3>
          <p className="faint">
            {text("paper.problemName", { sheet: problem.sheetTitle, label: problem.label })}
          </p>
          <p dir="auto">{problem.excerpt}</p>
          <div>
            <PlaceLink look="plain" href={withWayBack(problem.path, `${pathname}#${id}`)}>
              {text("paper.tryProblem")}
            </PlaceLink>
          </div>
        </div>
      )}
    </div>
  );
}
