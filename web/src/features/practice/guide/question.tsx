/** A question that was made from a term, as instructors see it: with its answer and wrong options. */
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { ShortText } from "../../../shared/markdown/short-text.tsx";
import { text } from "../../../ui/text.ts";
import type { Topic } from "./use-changes.ts";

export function Question({ of }: { readonly of: Omit<Topic["samples"][number], "questionId"> }) {
  return (
    <>
      <Markdown source={of.text} />
      <p className="row">
        <strong>
          <ShortText source={text("guide.key", { answer: of.key })} />
        </strong>
        <span className="soft">
          <ShortText source={of.wrong.join(" · ")} />
        </span>
      </p>
    </>
  );
}
