/** A slide's text follows the rule for short texts: as typed, except for **bold** and `code`. */
import { parseShortText, type ShortTextPart } from "#shared/text/short-text.ts";

export interface Marked {
  readonly text: string;
  readonly mark: "bold" | "code" | null;
}

/** A text in parts, each without its mark. Slides have no italics, so all emphasis is bold. */
export function readMarks(text: string): Marked[] {
  const flatten = (part: ShortTextPart, mark: Marked["mark"]): Marked[] => {
    if ("parts" in part) return part.parts.flatMap((inner) => flatten(inner, "bold"));
    if (part.kind === "code") return [{ text: part.text, mark: "code" }];
    return [{ text: part.kind === "text" ? part.text : part.source, mark }];
  };
  return parseShortText(text).flatMap((part) => flatten(part, null));
}
