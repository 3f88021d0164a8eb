/** An option or another short text of a question. `src/shared/text/short-text.ts` has the rule. */

import { createElement, Fragment, type ReactNode } from "react";
import { parseShortText, type ShortTextPart } from "../../../../src/shared/text/short-text.ts";
import { ColoredCode } from "../code/colored-code.tsx";
import { Formula } from "./formula.tsx";
import { CodeBlock } from "./markdown.tsx";
import { MarkdownImage, type MarkdownImageProps } from "./markdown-image.tsx";

export interface ShortTextProps {
  readonly source: string;
  readonly imageUrl?: MarkdownImageProps["imageUrl"];
}

export function ShortText({ source, imageUrl }: ShortTextProps) {
  const showAll = (parts: readonly ShortTextPart[]) => createElement(Fragment, null, ...parts.map(show));

  function show(part: ShortTextPart): ReactNode {
    switch (part.kind) {
      case "text":
        return part.text;
      case "code":
        return <code>{part.text}</code>;
      case "codeBlock":
        return (
          <CodeBlock>
            <ColoredCode code={part.text} />
          </CodeBlock>
        );
      case "formula":
        return <Formula tex={part.tex} isBlock={part.isBlock} />;
      case "image":
        return <MarkdownImage address={part.address} alt={part.alt} imageUrl={imageUrl} />;
      default:
        return createElement(part.kind, null, showAll(part.parts));
    }
  }

  return (
    <div className="markdown prose">
      <div className="preserve">{showAll(parseShortText(source.trimEnd()))}</div>
    </div>
  );
}
