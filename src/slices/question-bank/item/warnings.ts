/** What can be saved, but is probably a mistake. The editor, imports and publishing a quiz all ask here. */
import type { ItemContent } from "./content.ts";

const everyBox = "Selecting every option earns full points. Give the wrong options a negative credit.";

/** Sentences for the author. Empty for nearly all items. */
export function itemWarnings({ type, scoring, options }: ItemContent): string[] {
  const isFreeToGuess =
    type === "multiple_choice" &&
    scoring !== "all_or_nothing" &&
    options.some(({ credit }) => credit === 0) &&
    options.every(({ credit }) => credit >= 0);
  return isFreeToGuess ? [everyBox] : [];
}
