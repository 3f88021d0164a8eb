/** The flashcards that AI assistants have drafted, each with the words that support it. */
import { useCommand, useRead } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Button } from "../../../ui/button.tsx";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";

export function CardDrafts() {
  const { courseId } = useCourse();
  const drafts = useRead("practice.listCardDrafts", { courseId }).data?.drafts ?? [];
  const review = useCommand("practice.reviewCardDraft");
  function decide(draftId: string, isAccepted: boolean) {
    review.run({ courseId, draftId, isAccepted }).then(
      () => toast(text(isAccepted ? "guide.draftAccepted" : "guide.dropped")),
      (error) => toast(reasonOf(error)),
    );
  }
  if (drafts.length === 0) return null;
  return (
    <section className="stack" aria-labelledby="card-drafts">
      <h2 id="card-drafts">{text("guide.drafts")}</h2>
      <ul className="list">
        {drafts.map(({ draftId, term, definition, quote, path, assistant }) => (
          <li key={draftId} className="guide-report">
            <div className="grow stack-tight" dir="auto" id={`draft-${draftId}`}>
              <span className="item-title">{term}</span>
              <Markdown source={definition} />
              <p className="faint">
                {text("guide.draftedBy", { assistant })}{" "}
                <PlaceLink href={path}>
                  <q>{quote}</q>
                </PlaceLink>
              </p>
            </div>
            <IfOpen>
              <Button aria-describedby={`draft-${draftId}`} onPress={() => decide(draftId, true)}>
                {text("guide.acceptDraft")}
              </Button>
              <Button aria-describedby={`draft-${draftId}`} onPress={() => decide(draftId, false)}>
                {text("guide.drop")}
              </Button>
            </IfOpen>
          </li>
        ))}
      </ul>
    </section>
  );
}
