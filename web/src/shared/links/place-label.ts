import { readPlace } from "../../../../src/shared/place-address.ts";
import { text } from "../../ui/text.ts";

/** "Page 3", "Slide 2", "Line 40" or "1:30". Null for a heading, which people know by its title. */
export function placeLabel(place: string): string | null {
  const found = readPlace(place);
  if (found === null || found.kind === "heading") return null;
  if (found.kind !== "time") return text(`at.${found.kind}`, { number: found.label ?? found.number });
  return new Date(found.number * 1000)
    .toISOString()
    .slice(11, 19)
    .replace(/^(00:)?0?/, "");
}
