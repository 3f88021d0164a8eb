/** What a test or an autograder has printed: Markdown with its images, or text in a terminal's colors. */
import Anser from "anser";
import { createElement } from "react";
import type { TestResult } from "../../client/contract.ts";
import { Markdown } from "../../shared/markdown/markdown.tsx";

export function Output({ text: source, isMarkdown, images }: TestResult["output"]) {
  if (source.trim() === "") return null;
  if (isMarkdown) return <Markdown source={source} imageUrl={(id) => images?.[Number(id)] ?? null} />;
  const parts = Anser.ansiToJson(source, { use_classes: true, remove_empty: true }).map(
    ({ content, fg, decorations }) =>
      createElement(
        "span",
        { "data-ansi": fg, "data-bold": decorations.includes("bold") || undefined },
        content,
      ),
  );
  return createElement("pre", { className: "test-output", dir: "ltr" }, ...parts);
}
