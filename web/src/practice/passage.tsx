/** Where the course explains something, and the tutor. */
import type { ReadOutput } from "../contract.ts";
import { PlaceLink } from "../shared/links/place-link.tsx";
import { showPanel } from "../tutor/chat/opening.ts";
import { Button } from "../ui/button.tsx";
import { Icon } from "../ui/icon.tsx";
import { labelOf } from "../ui/text.ts";

type Passage = NonNullable<ReadOutput<"practice.findPassage">["passage"]>;

export function PassageLink({ passage }: { readonly passage: Passage }) {
  return (
    <PlaceLink className="practice-source" href={passage.path}>
      <Icon name="book" />
      <bdi>{passage.title}</bdi>
    </PlaceLink>
  );
}

export function PassageQuote({ passage }: { readonly passage: Passage }) {
  if (passage.quote === "") return <PassageLink passage={passage} />;
  return (
    <figure className="practice-passage">
      <blockquote dir="auto">{passage.quote}</blockquote>
      <figcaption>
        <PassageLink passage={passage} />
      </figcaption>
    </figure>
  );
}

const selectionLengthMax = 2_000;

/** Opens the tutor with the question as the text to ask about. */
export function AskAbout({ courseId, about }: { readonly courseId: string; readonly about: string }) {
  const selection = about.slice(0, selectionLengthMax).toWellFormed();
  return (
    <Button id="ask-tutor" icon="tutor" onPress={() => showPanel({ courseId, selection })}>
      {labelOf("tutor.ask")}
    </Button>
  );
}
