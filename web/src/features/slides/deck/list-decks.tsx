/** The slide decks of a course. */
import { Link } from "@tanstack/react-router";
import { Paged } from "../../../app/frame/loaded.tsx";
import { usePages } from "../../../client/data.ts";
import { isOpen, useCourse } from "../../../shared/course/course-context.ts";
import { Badge, DateTime, EmptyState } from "../../../ui/elements.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { text } from "../../../ui/text.ts";
import "../messages.ts";

export function DecksPage() {
  const course = useCourse();
  const { courseId } = course;
  const decks = usePages("slides.listDecks", { courseId });
  const add = isOpen(course) && (
    <Link to="/courses/$courseId/slides/new" params={{ courseId }} className="button" data-look="primary">
      <Icon name="plus" />
      {text("slides.new")}
    </Link>
  );
  return (
    <Paged of={decks}>
      {(items) =>
        items.length === 0 ? (
          <EmptyState icon="slides" title={text("slides.none")} hint={text("slides.noneHint")}>
            {add}
          </EmptyState>
        ) : (
          <div className="stack">
            <div className="row row-apart">
              <p className="soft">{text("slides.private")}</p>
              {add}
            </div>
            <ul className="list" aria-label={text("slides.all")}>
              {items.map(({ deckId, title, stage, updatedAt }) => (
                <li key={deckId}>
                  <Icon name="slides" />
                  <Link
                    to="/courses/$courseId/slides/$deckId"
                    params={{ courseId, deckId }}
                    className="grow item-title"
                  >
                    {title}
                  </Link>
                  {stage === "outline" && <Badge tone="warm">{text("slides.outline")}</Badge>}
                  <span className="faint">
                    <DateTime at={updatedAt} dateOnly />
                  </span>
                </li>
              ))}
            </ul>
          </div>
        )
      }
    </Paged>
  );
}
