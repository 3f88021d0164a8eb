/** The speaker's notes in a PowerPoint file. */
import { readPlace } from "#shared/place-address.ts";
import type { Slide, SlideSource } from "../content/slide.ts";

/** The notes of a slide, and then each statement with its source. */
export function notesOf({ notes, sources }: Slide): string {
  const listed = sources.map((source) =>
    [source.statement, `Source: ${nameOf(source)}`, source.quote && `“${source.quote}”`]
      .filter(Boolean)
      .join("\n"),
  );
  return [notes, ...listed].filter(Boolean).join("\n\n");
}

function nameOf(source: SlideSource): string {
  const place = readPlace(source.place);
  if (place === null) return source.title;
  const { kind, number, label } = place;
  const time = `${Math.floor(number / 60)}:${String(number % 60).padStart(2, "0")}`;
  return `${source.title}, ${kind === "time" ? `at ${time}` : `${kind} ${label ?? number}`}`;
}
