/** A slide or a part of a PDF in an answer. The student can enlarge it, and step to the ones before and after. */
import { type ReactNode, useRef, useState } from "react";
import { Button as AriaButton } from "react-aria-components/Button";
import { isSlide, withImagesFrom } from "../../../../../src/shared/place-address.ts";
import { read } from "../../../client/client.ts";
import { placeLabel } from "../../../shared/links/place-label.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { hasOriginal, Original } from "../../../shared/originals/original.tsx";
import { useKeySentence } from "../../../shared/places/show-destination.ts";
import { Button, IconButton } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import type { PassageProps } from "./passage.tsx";
import "./slide.css";

type Direction = "before" | "after";

/** Enough for three pixels to a point on a phone, and for a large screen. */
const pixels = { small: 1_200, large: 2_400 };

export function Slide(props: PassageProps) {
  const { shown, error, steps } = useSteps(props);
  const { kind, sourceId, place, heading, title, quote, matches = [], markdown } = shown;
  const [isLarge, setLarge] = useState(false);
  const [isZoomed, setZoomed] = useState(false);
  const name = [heading.split(" › ").at(-1) || title, placeLabel(place)].filter(Boolean).join(" · ");
  const original = { materialId: sourceId, place, passage: markdown, matches, sentence: quote, alt: name };
  const asText = (
    <SlideText key={place} title={isSlide(place) ? heading : ""} markdown={markdown} quote={quote} />
  );
  const withPicture = (picture: ReactNode) => (
    <>
      <AriaButton className="chat-slide" onPress={() => setLarge(true)}>
        <span className="visually-hidden">{text("chat.enlarge")}</span>
        {picture}
      </AriaButton>
      <details className="chat-slide-text">
        <summary>{text("chat.asText")}</summary>
        <SlideText key={place} title="" markdown={withoutPictures(markdown)} quote={quote} />
      </details>
    </>
  );
  return (
    <div className="chat-passage">
      {hasOriginal(kind, place) ? (
        <Original {...original} pixels={pixels.small}>
          {(picture) => (picture ? withPicture(picture) : asText)}
        </Original>
      ) : (
        asText
      )}
      <ErrorNotice error={error} />
      <div className="chat-passage-foot">
        {props.children(shown)}
        {steps}
      </div>
      <Dialog title={name} isOpen={isLarge} onClose={() => setLarge(false)} isLive>
        <section
          className="chat-slide-large"
          data-zoomed={isZoomed || undefined}
          tabIndex={0}
          aria-label={name}
        >
          <Original {...original} pixels={pixels.large}>
            {(picture) => picture ?? asText}
          </Original>
        </section>
        <div className="dialog-actions">
          {steps}
          <Button onPress={() => setZoomed(!isZoomed)}>
            {text(isZoomed ? "chat.zoomOut" : "chat.zoomIn")}
          </Button>
          <Button onPress={() => setLarge(false)}>{text("close")}</Button>
        </div>
      </Dialog>
    </div>
  );
}

function SlideText({ title, markdown, quote }: Readonly<Record<"title" | "markdown" | "quote", string>>) {
  const quoted = useRef<HTMLDivElement>(null);
  useKeySentence(quoted, quote);
  return (
    <blockquote>
      {title !== "" && (
        <p className="chat-slide-title" dir="auto">
          {title}
        </p>
      )}
      <div ref={quoted}>
        <Markdown source={markdown} />
      </div>
    </blockquote>
  );
}

/** Replaces formulas and figures with their text, which can be copied. The picture of the slide already shows them. */
function withoutPictures(markdown: string): string {
  return markdown.replaceAll(/!\[((?:\\.|[^\\[\]]){0,3000})\]\(image:[\w/-]{1,200}\)/g, "$1");
}

/** Previous and Next move from passage to passage, so they skip the intermediate pages of a slide that is revealed bit by bit. */
function useSteps({ courseId, citation, markdown }: PassageProps) {
  const first = { ...citation, markdown, passageId: citation.readOn?.passageId };
  const [shown, setShown] = useState(first);
  const [end, setEnd] = useState<Direction | null>(null);
  const [error, setError] = useState<unknown>(null);
  async function step(direction: Direction) {
    const { sourceId, passageId } = shown;
    if (passageId === undefined) return;
    setError(null);
    try {
      const [next] = (await read("search.readPassages", { courseId, sourceId, [direction]: passageId }))
        .items;
      setEnd(next ? null : direction);
      if (next?.passageId === first.passageId) setShown(first);
      else if (next)
        setShown({ ...first, ...next, markdown: withImagesFrom(sourceId, next.text), quote: "" });
    } catch (failure) {
      setError(failure);
    }
  }
  const button = (direction: Direction) => (
    <IconButton
      icon={direction === "before" ? "back" : "next"}
      label={text(isSlide(shown.place) ? `chat.slide.${direction}` : `chat.passage.${direction}`)}
      look="plain"
      isDisabled={end === direction}
      onPress={() => void step(direction)}
    />
  );
  const steps = (
    <span className="chat-slide-steps">
      {button("before")}
      {button("after")}
    </span>
  );
  return { shown, error, steps };
}
