/** The slide or passage that teaches what a part needs. */

import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useRead } from "../../../client/data.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { passageName, TeachingPassage } from "../../../shared/originals/teaching-passage.tsx";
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
        return (
          <div className="stack-tight">
            {!isSure && <p className="soft">{text("problem.closest")}</p>}
            <TeachingPassage key={at} passage={passage} className="problem-original" />
            <div className="row row-apart">
              <PlaceLink href={passage.path}>
                <bdi>{passageName(passage)}</bdi>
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
