import type { ReadOutput } from "../../../client/contract.ts";
import { placeLabel } from "../../../shared/links/place-label.ts";

type TopicPlace = ReadOutput<"tutor.listTopics">["items"][number]["place"];

/** Names a place by its material, its innermost heading and its page. */
export function placeName({ title, heading, place }: TopicPlace): string {
  return [...new Set([title, heading.split(" › ").at(-1), placeLabel(place)])].filter(Boolean).join(" › ");
}
