/** All notes of an attempt as a list, so that no one has to search the files for them. */

import { IconButton } from "../../../ui/button.tsx";
import { inOneLine } from "../../../ui/list-text.ts";
import { saveFile } from "../../../ui/save-file.ts";
import { text } from "../../../ui/text.ts";
import { nameOf } from "./file-paths.ts";
import { linesText, type PlacedNote } from "./placed-notes.ts";
import "./messages.ts";

interface NoteIndexProps {
  readonly notes: readonly PlacedNote[];
  readonly mayAnnotate: boolean;
  readonly onOpen: (note: PlacedNote) => void;
}

export function NoteIndex({ notes, mayAnnotate, onOpen }: NoteIndexProps) {
  if (notes.length === 0) return mayAnnotate && <p className="faint">{text("code.hint")}</p>;

  function download() {
    const parts = notes.map(({ file, lines, annotation: { author, shape, comment } }) => {
      const quote = shape.quote !== "" && shape.quote.replaceAll(/^/gm, "> ");
      const place = inOneLine(file.path, lines !== null && linesText(lines), author.name);
      return [place, quote, comment].filter(Boolean).join("\n");
    });
    saveFile(new Blob([`${parts.join("\n\n")}\n`], { type: "text/plain" }), `${text("notes.title")}.txt`);
  }

  return (
    <nav className="code-index" aria-label={text("notes.title")}>
      <div className="row row-apart">
        <strong>{text("notes.count", { count: notes.length })}</strong>
        <IconButton icon="download" label={text("code.downloadNotes")} onPress={download} />
      </div>
      <ul>
        {notes.map((note) => (
          <li key={note.annotation.annotationId}>
            <button type="button" onClick={() => onOpen(note)}>
              <span className="faint">
                <bdi>{nameOf(note.file.path)}</bdi>
                {note.lines !== null && ` · ${linesText(note.lines)}`}
              </span>
              <span dir="auto">
                {note.annotation.comment || text(`notes.kind.${note.annotation.shape.kind}`)}
              </span>
            </button>
          </li>
        ))}
      </ul>
    </nav>
  );
}
