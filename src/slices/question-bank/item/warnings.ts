/** What can be saved, but is probably a mistake. The editor, imports and publishing a quiz all ask here. */
import type { ItemContent } from "./content.ts";
import { keyReadingsOf } from "./key-readings.ts";

const everyBox = "Selecting every option earns full points. Give the wrong options a negative credit.";

/** Sentences for the author. Empty for nearly all items. It evaluates mathematical keys, so the main thread asks `warningsInPool`. */
export function itemWarnings(content: ItemContent): string[] {
  return [...optionWarnings(content), ...keyWarnings(content)];
}

/** Only the warnings that evaluate no mathematics, so that they're cheap enough for a whole quiz. */
export function optionWarnings({ type, scoring, options }: ItemContent): string[] {
  const isFreeToGuess =
    type === "multiple_choice" &&
    scoring !== "all_or_nothing" &&
    options.some(({ credit }) => credit === 0) &&
    options.every(({ credit }) => credit >= 0);
  return isFreeToGuess ? [everyBox] : [];
}

function keyWarnings(content: ItemContent): string[] {
  const warningsFor = (seed: number) =>
    new Set(keyReadingsOf(content, seed).keys.flatMap(({ warnings }) => warnings));
  const first = warningsFor(1);
  if (first.size === 0 || content.parameters.length === 0) return [...first];
  // In one variant, a random 0 can cancel a variable.
  const second = warningsFor(2);
  return [...first].filter((warning) => second.has(warning));
}
