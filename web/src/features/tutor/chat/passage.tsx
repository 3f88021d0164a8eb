/** A passage of the course in an answer, with its key sentence highlighted. The student can read on in place. */
import { type ReactNode, useRef, useState } from "react";
import { withImagesFrom } from "../../../../../src/shared/place-address.ts";
import { read } from "../../../client/client.ts";
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { useKeySentence } from "../../../shared/places/show-destination.ts";
import { Button } from "../../../ui/button.tsx";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import type { ShownTurn } from "./shown-turns.ts";

type Citation = ShownTurn["answer"]["citations"][number];

export interface PassageProps {
  readonly courseId: string;
  readonly citation: Citation;
  readonly markdown: string;
  /** The link to the place that is shown. */
  readonly children: (shown: Citation) => ReactNode;
}

export function Passage({ courseId, citation, markdown, children }: PassageProps) {
  const { sourceId, quote } = citation;
  const quoted = useRef<HTMLDivElement>(null);
  useKeySentence(quoted, quote);
  const [more, setMore] = useState("");
  const [end, setEnd] = useState(citation.readOn && { ...citation.readOn, heading: citation.heading });
  const [isPending, setPending] = useState(false);
  const [error, setError] = useState<unknown>(null);
  async function readOn() {
    if (end === undefined) return;
    setPending(true);
    setError(null);
    try {
      const [next] = (await read("search.readPassages", { courseId, sourceId, after: end.passageId })).items;
      const title = next?.heading === end.heading ? "" : next?.heading.split(" › ").at(-1);
      setMore(
        [more, end.rest, title && `**${title}**`, withImagesFrom(sourceId, next?.text ?? "")].join("\n\n"),
      );
      setEnd(next && { ...next, rest: "" });
    } catch (failure) {
      setError(failure);
    }
    setPending(false);
  }
  return (
    <div className="chat-passage">
      <blockquote>
        <div ref={quoted}>
          <Markdown source={markdown} />
        </div>
        {more.trim() !== "" && <Markdown source={more} />}
      </blockquote>
      <ErrorNotice error={error} />
      <div className="chat-passage-foot">
        {children(citation)}
        <Button
          look="quiet"
          isPending={isPending}
          isDisabled={end === undefined}
          onPress={() => void readOn()}
        >
          {text(end === undefined ? "chat.endOfText" : "chat.readOn")}
        </Button>
      </div>
    </div>
  );
}
