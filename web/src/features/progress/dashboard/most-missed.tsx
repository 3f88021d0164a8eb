/** The questions of quizzes and games that most students got wrong. */
import type { ReadOutput } from "../../../client/contract.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { text } from "../../../ui/text.ts";
import "./messages.ts";

interface MostMissedProps {
  readonly courseId: string;
  readonly questions: ReadOutput<"practice.listMostMissed">["items"];
}

export function MostMissed({ courseId, questions }: MostMissedProps) {
  if (questions.length === 0) return null;
  return (
    <section className="stack" aria-labelledby="most-missed">
      <h2 id="most-missed">{text("mostMissed.title")}</h2>
      <ul className="list">
        {questions.map(({ itemId, excerpt, missed, answered }) => (
          <li key={itemId}>
            <div className="grow">
              <PlaceLink className="item-title" href={`/courses/${courseId}/question-bank/${itemId}`}>
                <bdi>{excerpt || text("mostMissed.untitled")}</bdi>
              </PlaceLink>
              <p className="faint">{text("mostMissed.share", { missed, answered })}</p>
            </div>
          </li>
        ))}
      </ul>
    </section>
  );
}
