/** The places in the course that students ask about, with those where they're stuck first. */
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { Paged } from "../../../app/frame/loaded.tsx";
import type { ReadInput } from "../../../client/contract.ts";
import { usePages } from "../../../client/data.ts";
import { Badge, EmptyState } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { AskedQuestions } from "./list-asked-questions.tsx";
import { placeName } from "./place-name.ts";

export function Topics(scope: ReadInput<"tutor.getInsights">) {
  const topics = usePages("tutor.listTopics", scope);
  // Only one topic is open at a time, because each open list is a live query.
  const [opened, setOpened] = useState<string | null>(null);
  return (
    <Paged of={topics}>
      {(items) =>
        items.length === 0 ? (
          <EmptyState icon="book" title={text("insights.noTopics")} hint={text("insights.noTopicsHint")} />
        ) : (
          <ul className="list tutor-asked">
            {items.map(({ place, questions, students, stuck }) => (
              <li key={place.path}>
                <div className="grow stack-tight">
                  <div className="row row-apart">
                    <Link to={place.path} className="item-title">
                      {placeName(place)}
                    </Link>
                    {stuck > 0 && <Badge tone="warm">{text("insights.stuck", { count: stuck })}</Badge>}
                  </div>
                  <details
                    name="topic"
                    onToggle={({ currentTarget }) => currentTarget.open && setOpened(place.path)}
                  >
                    <summary>
                      {text("insights.questions", { count: questions })} ·{" "}
                      {text("insights.students", { count: students })}
                    </summary>
                    {opened === place.path && <AskedQuestions {...scope} topic={place.path} />}
                  </details>
                </div>
              </li>
            ))}
          </ul>
        )
      }
    </Paged>
  );
}
