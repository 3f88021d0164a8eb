/** Reads a Jupyter notebook (nbformat 4) as lines of code, with its prose and outputs between them. */

export interface NotebookPart {
  readonly kind: "code" | "markdown" | "output" | "image";
  readonly content: string;
  /** Code starts on this line. The other kinds come after it. */
  readonly line: number;
}

export interface Notebook {
  /** Each cell starts with `# %%`, as in editors that open notebooks as scripts. Notes count these lines, so keep them as they are. */
  readonly text: string;
  readonly language: string;
  readonly parts: readonly NotebookPart[];
}

/** Students write these files, so any part can have any type. */
const fieldOf = (value: unknown, name: string): unknown =>
  typeof value === "object" && value !== null ? Reflect.get(value, name) : undefined;
const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
const textOf = (value: unknown) =>
  [value]
    .flat()
    .filter((part) => typeof part === "string")
    .join("")
    .replaceAll(/\r\n?/g, "\n");

/** Null unless `source` is JSON. */
function parseJson(source: string): unknown {
  try {
    return JSON.parse(source);
  } catch {
    return null;
  }
}

/** Null if the file has no cells. It's then shown as the text that it is. */
export function readNotebook(source: string): Notebook | null {
  const notebook = parseJson(source);
  const cells = listOf(fieldOf(notebook, "cells"));
  if (cells.length === 0) return null;
  const lines: string[] = [];
  const parts: NotebookPart[] = [];
  for (const cell of cells) {
    const content = textOf(fieldOf(cell, "source"));
    const isProse = fieldOf(cell, "cell_type") === "markdown";
    lines.push(isProse ? "# %% [markdown]" : "# %%");
    parts.push({ kind: isProse ? "markdown" : "code", content, line: lines.length + (isProse ? 0 : 1) });
    if (!isProse) for (const line of content.split("\n")) lines.push(line);
    for (const output of listOf(fieldOf(cell, "outputs"))) parts.push(outputOf(output, lines.length));
  }
  const language = textOf(fieldOf(fieldOf(fieldOf(notebook, "metadata"), "kernelspec"), "language"));
  return {
    text: lines.join("\n"),
    language: language || "python",
    parts: parts.filter(({ content }) => content !== ""),
  };
}

function outputOf(output: unknown, line: number): NotebookPart {
  const data = fieldOf(output, "data");
  const image = textOf(fieldOf(data, "image/png") ?? fieldOf(data, "image/jpeg"));
  if (image !== "") return { kind: "image", content: image, line };
  const printed = [fieldOf(output, "text"), fieldOf(data, "text/plain"), fieldOf(output, "evalue")];
  return { kind: "output", content: textOf(printed.flat()), line };
}
