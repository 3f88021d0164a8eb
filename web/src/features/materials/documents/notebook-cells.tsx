/** Shows a submitted Jupyter notebook (nbformat 4) as its cells, with their text and image outputs. */
import { Markdown } from "../../../shared/markdown/markdown.tsx";
import { text } from "../../../ui/text.ts";
import { TextLines } from "./text-lines.tsx";

/** Students write these files, so any part can have any type. */
const fieldOf = (value: unknown, name: string): unknown =>
  typeof value === "object" && value !== null ? Reflect.get(value, name) : undefined;
const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
const textOf = (value: unknown) =>
  [value]
    .flat()
    .filter((part) => typeof part === "string")
    .join("");

function cellsOf(source: string): unknown[] {
  try {
    return listOf(fieldOf(JSON.parse(source), "cells"));
  } catch {
    return [];
  }
}

function partsOf(cell: unknown) {
  const outputs = listOf(fieldOf(cell, "outputs")).map((output) => {
    const data = fieldOf(output, "data");
    const image = textOf(fieldOf(data, "image/png"));
    const printed = textOf(
      [fieldOf(output, "text"), fieldOf(data, "text/plain"), fieldOf(output, "evalue")].flat(),
    );
    return image === "" ? { kind: "output", content: printed } : { kind: "image", content: image };
  });
  return [
    {
      kind: fieldOf(cell, "cell_type") === "markdown" ? "markdown" : "code",
      content: textOf(fieldOf(cell, "source")),
    },
    ...outputs,
  ];
}

/** Notes point into the text by offset, and older ones into the source. So that comes first, and is only drawn last. */
export function NotebookCells({ source }: { readonly source: string }) {
  const parts = cellsOf(source)
    .flatMap(partsOf)
    .filter(({ content }) => content !== "")
    .map((part, place) => ({ ...part, place }));
  return (
    <div className="notebook">
      <div className="notebook-source" data-title={text("reader.notebookSource")}>
        <TextLines source={source} isNumbered />
      </div>
      <div className="stack">
        {parts.map(({ kind, content, place }) => (
          <div key={place} data-part={kind}>
            {kind === "markdown" ? (
              <Markdown source={content} />
            ) : kind === "image" ? (
              <img src={`data:image/png;base64,${content}`} alt={text("reader.cellImage")} />
            ) : (
              <pre dir="ltr">{content}</pre>
            )}
          </div>
        ))}
      </div>
    </div>
  );
}
