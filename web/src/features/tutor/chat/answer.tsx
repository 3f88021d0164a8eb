/** The text of an answer and where it comes from. */

import { Fragment, type ReactNode } from "react";
import { isSlide } from "../../../../../src/shared/place-address.ts";
import { generalKnowledgeMark, lookupNames } from "../../../../../src/shared/tutor-lesson.ts";
import { placeLabel } from "../../../shared/links/place-label.ts";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { hasOriginal } from "../../../shared/originals/original.tsx";
import { Badge, dateTimeText } from "../../../ui/elements.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { labelOf, text } from "../../../ui/text.ts";
import { partsOf } from "./flagged-parts.ts";
import { Passage } from "./passage.tsx";
import type { ShownTurn } from "./shown-turns.ts";
import { Slide } from "./slide.tsx";

type Answer = ShownTurn["answer"];

export function AnswerView({
  courseId,
  answer,
  progress,
  onFollowLink,
}: {
  readonly courseId: string;
  readonly answer: Answer;
  /** What the chat model is doing, while it works on an explanation. */
  readonly progress: ReactNode;
  readonly onFollowLink: () => void;
}) {
  const { explanation, citations, outside, verdict } = answer;
  const { source: sources = [], further = [] } = Object.groupBy(citations, ({ role, readOn }) =>
    readOn ? "shown" : role,
  );
  const shown = citations.filter(({ readOn }) => readOn);
  // Each shown passage has a block quote in the text, after the words that introduce it.
  const texts = shown.length === 0 ? [answer.text] : answer.text.split(/((?:^>.*\n?)+)/m);
  const closing = texts.slice(2 * shown.length).join("");
  const isOutside = verdict?.outcome === "outside";
  const rows = (some: Answer["citations"]) =>
    some.map((citation) => (
      <li key={citation.number}>
        <PlaceLink href={citation.path} onClick={onFollowLink}>
          <SourceName number={citation.number} {...namesOf(citation)} />
        </PlaceLink>
      </li>
    ));
  function reference(number: number) {
    if (number === 0) return <Badge tone="warm">{text("chat.generalKnowledge")}</Badge>;
    const citation = citations.find((each) => each.number === number);
    if (citation === undefined)
      return outside.some((each) => each.number === number) ? (
        <span className="chat-number">{number}</span>
      ) : undefined;
    return (
      <PlaceLink className="chat-number" href={citation.path} onClick={onFollowLink}>
        {number}
        <span className="visually-hidden">{text("chat.source", { title: citation.title })}</span>
      </PlaceLink>
    );
  }
  return (
    <div className="chat-answer" data-outcome={verdict?.outcome}>
      {verdict?.hintLevel !== undefined && (
        <p>
          <Badge tone="warm">{labelOf(`chat.hint.${verdict.hintLevel}`)}</Badge>
        </p>
      )}
      {(explanation !== "" || progress) && (
        <div className="chat-explanation" data-running={progress ? "" : undefined}>
          <p className="chat-explanation-title">
            <Icon name="tutor" />
            {text("chat.explanation")}
            {explanation !== "" && !verdict?.isChecked && (isOutside || citations.length > 0) && (
              <Badge tone="warm">{text(isOutside ? "chat.outside" : "chat.unchecked")}</Badge>
            )}
          </p>
          <Lookups trace={answer.trace} />
          {partsOf(answer).map(({ key, markdown, isFlagged }) => {
            const part = <Markdown key={key} source={withBadges(markdown)} reference={reference} />;
            return isFlagged ? (
              <Notice key={key} tone="warm" title={text("chat.flagged")}>
                {part}
              </Notice>
            ) : (
              part
            );
          })}
          {explanation !== "" && !progress && (
            <p className="chat-explanation-caution">
              {text(
                citations.length + outside.length > 0 ? "chat.explanationCaution" : "chat.noSourceCaution",
              )}
            </p>
          )}
          {progress}
        </div>
      )}
      {shown.map((citation, at) => {
        const Shown = isSlide(citation.place) || hasOriginal(citation.kind, citation.place) ? Slide : Passage;
        return (
          <Fragment key={citation.path + citation.number}>
            <Markdown source={texts[2 * at] ?? ""} reference={reference} />
            <Shown
              courseId={courseId}
              citation={citation}
              markdown={texts[2 * at + 1]?.replaceAll(/^> ?/gm, "") ?? ""}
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
      {sources.length > 0 && (
        <ul className="chat-sources" data-main aria-label={text("chat.sources")}>
          {rows(sources)}
        </ul>
      )}
      {outside.length > 0 && (
        <div className="stack-tight">
          <p>
            <Badge tone="warm">{text("chat.outside")}</Badge>
          </p>
          <ul className="chat-sources" data-main>
            {outside.map(({ number, title, url }) => (
              <li key={number}>
                <a href={url} target="_blank" rel="noreferrer">
                  <SourceName number={number} name={title} place={URL.parse(url)?.host ?? ""} />
                </a>
              </li>
            ))}
          </ul>
        </div>
      )}
      {further.length > 0 && (
        <div>
          <p className="chat-sources-title">{text("chat.further")}</p>
          <ul className="chat-sources">{rows(further)}</ul>
        </div>
      )}
      {verdict?.searchedFor !== undefined && (
        <p className="chat-note chat-searched">{text("chat.searchedFor", { words: verdict.searchedFor })}</p>
      )}
    </div>
  );
}

/** No citation has the number 0, so it can stand for general knowledge. */
const withBadges = (markdown: string) => markdown.replaceAll(generalKnowledgeMark, "[0]");

/** What the model has looked at so far. */
function Lookups({ trace }: Pick<Answer, "trace">) {
  const lines = trace.flatMap(({ name, detail }) => {
    const lookup = lookupNames.find((each) => each === name);
    if (lookup === undefined) return [];
    const action = text(`chat.looked.${lookup}`);
    return detail === "" ? action : text("chat.lookup", { action, detail: withPagesTranslated(detail) });
  });
  if (lines.length === 0) return null;
  return (
    <ul className="chat-lookups" aria-label={text("chat.lookups")}>
      {[...new Set(lines)].map((line) => (
        <li key={line}>
          <Icon name="search" />
          {line}
        </li>
      ))}
    </ul>
  );
}

/** Translates the English "page 3" or "pages 3–4" with which the server ends its description of what was read. */
function withPagesTranslated(detail: string): string {
  const [, title, first = "", last] = /^(.*), pages? (\d{1,9})(?:–(\d{1,9}))?$/.exec(detail) ?? [];
  if (title === undefined) return detail;
  return last === undefined
    ? text("chat.readPage", { title, page: first })
    : text("chat.readPages", { title, first, last });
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
