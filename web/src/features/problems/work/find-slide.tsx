/** The slide or passage that teaches what a part needs. */

import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useRead } from "../../../client/data.ts";
import { placeLabel } from "../../../shared/links/place-label.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { hasOriginal, Original } from "../../../shared/originals/original.tsx";
import { Button } from "../../../ui/button.tsx";
import { text } from "../../../ui/text.ts";
import type { PartAddress } from "./work-on-part.tsx";

export function TeachingSlide({ address }: { readonly address: PartAddress }) {
  const [at, setAt] = useState(0);
  return (
    <Loaded of={useRead("problems.findSlide", address, { live: false })}>
      {({ passages, isSure }) => {
        const passage = passages[at];
        if (passage === undefined) return <p className="soft">{text("problem.noSlide")}</p>;
        const { materialId, place, markdown, title, heading, path } = passage;
        const name = [title, placeLabel(place)].filter(Boolean).join(" · ");
        const asText = (
          <blockquote className="problem-original" dir="auto">
            <Markdown source={markdown} />
          </blockquote>
        );
        return (
          <div className="stack-tight">
            {!isSure && <p className="soft">{text("problem.closest")}</p>}
            {hasOriginal("material", place) ? (
              <Original
                key={at}
                {...{ materialId, place }}
                passage={markdown}
                matches={[]}
                pixels={1_400}
                alt={heading || name}
              >
                {(picture) => picture ?? asText}
              </Original>
            ) : (
              asText
            )}
            <div className="row row-apart">
              <PlaceLink href={path}>
                <bdi>{name}</bdi>
              </PlaceLink>
              {passages.length > 1 && (
                <Button look="quiet" onPress={() => setAt((at + 1) % passages.length)}>
                  {text("problem.otherSlide")}
                </Button>
              )}
            </div>
          </div>
        );
      }}
    </Loaded>
  );
}
