/** What a chat model wrote, with its citations as chips. */

import { isSlide, readPlace } from "../../../../../src/shared/place-address.ts";
import { placeLabel } from "../../../shared/links/place-label.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import type { ShownTurn } from "./shown-turns.ts";

type Answer = ShownTurn["answer"];

export function WrittenAnswer({
  answer,
  onFollowLink,
}: {
  readonly answer: Answer;
  readonly onFollowLink: () => void;
}) {
  const { explanation, citations, outside, flags } = answer;
  function chip(number: number) {
    const page = outside.find((each) => each.number === number);
    if (page !== undefined)
      return (
        <a key={number} className="chat-chip" href={page.url} target="_blank" rel="noreferrer">
          <span>{text("chat.chip.web", { site: URL.parse(page.url)?.host ?? "" })}</span>
        </a>
      );
    const citation = citations.find((each) => each.number === number);
    if (citation === undefined) return undefined;
    const place = placeOf(citation);
    return (
      <PlaceLink key={number} className="chat-chip" href={citation.path} onClick={onFollowLink}>
        <span dir="auto">{citation.title}</span>
        {place !== "" && <span>{text("chat.chip.place", { place })}</span>}
      </PlaceLink>
    );
  }
  // A small model doesn't say where it uses which source.
  const unplaced = [
    ...citations.filter(({ role, readOn }) => role === "source" && !readOn),
    ...outside,
  ].filter(({ number }) => !explanation.includes(`[${number}]`));
  return (
    <div className="chat-written">
      <Markdown source={explanation} reference={chip} knownLinks={outside.map(({ url }) => url)} />
      {unplaced.length > 0 && <p className="chat-chips">{unplaced.map(({ number }) => chip(number))}</p>}
      {flags.length > 0 && (
        <Notice tone="warm" title={text("chat.flagged")}>
          <Markdown source={flags.map(({ claim }) => claim).join("\n\n")} knownLinks={[]} />
        </Notice>
      )}
    </div>
  );
}

/** Such as "slide 18", or a heading. Empty if the title says it all. */
function placeOf({ kind, title, heading, place, origin }: Answer["citations"][number]): string {
  if (kind === "problem") return text("chat.problem", { label: heading });
  if (origin !== undefined) return new URL(origin.url).host;
  const found = readPlace(place);
  if (found !== null && (isSlide(place) || found.kind === "page"))
    return text(isSlide(place) ? "chat.chip.slide" : "chat.chip.page", {
      number: found.label ?? found.number,
    });
  const name = placeLabel(place) ?? heading.split(" › ").at(-1) ?? "";
  return name === title ? "" : name;
}
