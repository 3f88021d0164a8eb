/** The passages that a draft was made from, with the words that support its key highlighted. */
import { type Ref, useRef } from "react";
import type { ReadOutput } from "../../../client/contract.ts";
import { placeLabel } from "../../../shared/links/place-label.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { useHighlightedQuote } from "../../../shared/places/show-destination.ts";
import { text } from "../../../ui/text.ts";

type Source = ReadOutput<"question-bank.getGeneration">["drafts"][number]["source"];
type PassageProps = Omit<Source, "quote" | "others"> & { readonly ref?: Ref<HTMLDivElement> };

export function DraftSource({ source }: { readonly source: Source }) {
  const quoted = useRef<HTMLDivElement>(null);
  useHighlightedQuote(quoted, source.quote);
  return (
    <div className="stack">
      <Passage {...source} ref={quoted} />
      {source.others?.map((each) => (
        <Passage key={each.path + each.markdown} {...each} />
      ))}
    </div>
  );
}

function Passage({ title, heading, place, path, markdown, ref }: PassageProps) {
  const where = new Set([title, heading.split(" › ").at(-1), placeLabel(place)]);
  return (
    <div className="card stack-tight generation-source">
      <div className="row row-apart">
        <h2>{text("generation.source")}</h2>
        <a href={path} target="_blank" rel="noreferrer">
          {text("generation.openSource")}
        </a>
      </div>
      <p className="soft">{[...where].filter(Boolean).join(" · ")}</p>
      <div ref={ref} dir="auto">
        <Markdown source={markdown} />
      </div>
    </div>
  );
}
