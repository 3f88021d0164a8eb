/** A passage of the materials: the picture of its slide or page, or else its text. */

import type { ReadOutput } from "../../client/contract.ts";
import { placeLabel } from "../links/place-label.ts";
import { Markdown } from "../markdown/markdown.tsx";
import { hasOriginal, Original } from "./original.tsx";

type Passage = ReadOutput<"problems.findSlide">["passages"][number];

/** Such as "Lecture 3 · Slide 12". */
export const passageName = ({ title, place }: Passage) =>
  [title, placeLabel(place)].filter(Boolean).join(" · ");

/** `className` is for its text. */
export function TeachingPassage({
  passage,
  className,
}: {
  readonly passage: Passage;
  readonly className: string;
}) {
  const { materialId, place, markdown, heading } = passage;
  const asText = (
    <blockquote className={className} dir="auto">
      <Markdown source={markdown} />
    </blockquote>
  );
  if (!hasOriginal("material", place)) return asText;
  return (
    <Original
      {...{ materialId, place }}
      passage={markdown}
      matches={[]}
      pixels={1_400}
      alt={heading || passageName(passage)}
    >
      {(picture) => picture ?? asText}
    </Original>
  );
}
