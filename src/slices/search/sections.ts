/** Splits texts into places that can be opened: the sections of Markdown. */
import { type IndexEntry, plainText } from "#kernel/declare/indexed-source.ts";

/** How much of a text to read at a time. */
const portionLettersMax = 16 * 1024;

/**
 * The sections of a Markdown text, each with the number of its heading. Ignores headings in code blocks. They come in
 * small portions, which can be empty, so that the node can do other things in between.
 */
export function* sectionsOf(markdown: string): Generator<readonly IndexEntry[]> {
  let entries: IndexEntry[] = [];
  let number = 0;
  let heading = "";
  let text = "";
  let isEmpty = true;
  let lettersRead = 0;
  let fence: string | null = null;
  const add = (body: string) => {
    const place = number === 0 ? "" : `heading=${number}`;
    entries.push({ place, title: "", heading: plainText(heading), body });
    isEmpty = false;
  };
  const addText = () => {
    const body = plainText(text).trim();
    if (body !== "") add(body);
    text = "";
  };
  const endSection = () => {
    addText();
    // A heading can be found even if there is no text below it.
    if (heading !== "" && isEmpty) add("");
  };
  for (const line of linesOf(markdown)) {
    const mark: string | undefined = /^\s{0,3}(`{3,}|~{3,})/.exec(line)?.[1];
    if (mark !== undefined && (fence === null || line.trim().startsWith(fence)))
      fence = fence === null ? mark : null;
    const found = fence === null ? /^#{1,6}\s+(.*)$/.exec(line) : null;
    if (found === null) text += `${line}\n`;
    else {
      endSection();
      isEmpty = true;
      number++;
      heading = (found[1] ?? "")
        .trimEnd()
        .replace(/(?<!\S)#+$/, "")
        .trimEnd();
    }
    lettersRead += line.length + 1;
    if (lettersRead < portionLettersMax) continue;
    addText();
    yield entries;
    entries = [];
    lettersRead = 0;
  }
  endSection();
  yield entries;
}

/** One line after the other, because a file can have millions. A very long one is cut. */
function* linesOf(text: string): Generator<string> {
  for (let from = 0; from < text.length; ) {
    const newline = text.indexOf("\n", from);
    const end = Math.min(newline < 0 ? text.length : newline, from + portionLettersMax);
    yield text.slice(from, text[end - 1] === "\r" && end > from ? end - 1 : end);
    from = end === newline ? end + 1 : end;
  }
}
