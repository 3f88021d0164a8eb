/** The text of an answer and where it comes from. */

import { Fragment } from "react";
import { isSlide } from "../../../../../src/shared/place-address.ts";
import { placeLabel } from "../../../shared/links/place-label.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { hasOriginal } from "../../../shared/originals/original.tsx";
import { dateTimeText } from "../../../ui/elements.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { text } from "../../../ui/text.ts";
import { Passage } from "./passage.tsx";
import type { ShownTurn } from "./shown-turns.ts";
import { Slide } from "./slide.tsx";
import { WrittenAnswer } from "./written-answer.tsx";

type Answer = ShownTurn["answer"];

export function AnswerView({
  courseId,
  answer,
  onFollowLink,
}: {
  readonly courseId: string;
  readonly answer: Answer;
  readonly onFollowLink: () => void;
}) {
  const { explanation, citations, verdict } = answer;
  const { source: sources = [], further = [] } = Object.groupBy(citations, ({ role, readOn }) =>
    readOn ? "shown" : role,
  );
  const shown = citations.filter(({ readOn }) => readOn);
  // A quoted passage is a block quote in the text, after the words that introduce it. A slide next to a model's answer has none.
  const texts = shown.length === 0 ? [answer.text] : answer.text.split(/((?:^>.*\n?)+)/m);
  const closing = texts.slice(2 * shown.length).join("");
  const isQuoted = texts.length > 1;
  const written = explanation !== "" && <WrittenAnswer answer={answer} onFollowLink={onFollowLink} />;
  const rows = (some: Answer["citations"]) =>
    some.map((citation) => (
      <li key={citation.number}>
        <PlaceLink href={citation.path} onClick={onFollowLink}>
          <SourceName number={citation.number} {...namesOf(citation)} />
        </PlaceLink>
      </li>
    ));
  function reference(number: number) {
    const citation = citations.find((each) => each.number === number);
    if (citation === undefined) return undefined;
    return (
      <PlaceLink className="chat-number" href={citation.path} onClick={onFollowLink}>
        {number}
        <span className="visually-hidden">{text("chat.source", { title: citation.title })}</span>
      </PlaceLink>
    );
  }
  return (
    <div className="chat-answer" data-outcome={verdict?.outcome}>
      {isQuoted && written}
      {shown.map((citation, at) => {
        const Shown = isSlide(citation.place) || hasOriginal(citation.kind, citation.place) ? Slide : Passage;
        return (
          <Fragment key={citation.path + citation.number}>
            {texts[2 * at] && <Markdown source={texts[2 * at] ?? ""} reference={reference} />}
            <Shown
              courseId={courseId}
              citation={citation}
              markdown={texts[2 * at + 1]?.replaceAll(/^> ?/gm, "") ?? citation.readOn?.rest ?? ""}
            >
              {(place) => (
                <ul className="chat-sources grow" aria-label={text("chat.sources")}>
                  {rows([place])}
                </ul>
              )}
            </Shown>
          </Fragment>
        );
      })}
      {closing.trim() !== "" && <Markdown source={closing} reference={reference} />}
      {!isQuoted && written}
      {sources.length > 0 && !written && (
        <ul className="chat-sources" data-main aria-label={text("chat.sources")}>
          {rows(sources)}
        </ul>
      )}
      {further.length > 0 && (
        <div>
          <p className="chat-sources-title">{text("chat.further")}</p>
          <ul className="chat-sources">{rows(further)}</ul>
        </div>
      )}
      {verdict?.searchedFor !== undefined && !written && (
        <p className="chat-note chat-searched">{text("chat.searchedFor", { words: verdict.searchedFor })}</p>
      )}
    </div>
  );
}

/** The innermost heading names a passage best. The material and the page say where it is. */
function namesOf({ kind, title, heading, place, origin }: Answer["citations"][number]) {
  if (kind === "problem") return { name: text("chat.problem", { label: heading }), place: title };
  const name = heading.split(" › ").at(-1) || title;
  const where =
    origin === undefined
      ? placeLabel(place)
      : text("chat.fetched", { site: new URL(origin.url).host, date: dateTimeText(origin.fetchedAt, true) });
  return {
    name,
    place: [name === title ? "" : title, where ?? ""].filter((part) => part !== "").join(" · "),
  };
}

function SourceName({
  number,
  name,
  place,
}: {
  readonly number: number;
  readonly name: string;
  readonly place: string;
}) {
  return (
    <>
      <span className="chat-number">{number}</span>
      <span className="grow">
        <strong>{name}</strong>
        {place}
      </span>
      <Icon name="next" />
    </>
  );
}
