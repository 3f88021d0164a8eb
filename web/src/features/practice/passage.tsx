/** Where the course explains something. */
import type { ReadOutput } from "../../client/contract.ts";
import { PlaceLink } from "../../shared/links/place-link.tsx";
import { Icon } from "../../ui/icon.tsx";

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
