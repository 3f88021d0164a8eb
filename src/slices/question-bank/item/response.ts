/** Whether an answer fits its question. */

import { listedRegions } from "#shared/questions/regions.ts";
import type { ItemResponse } from "./answering.ts";
import type { ItemContent, ItemType } from "./content.ts";
import { typedLengthMax } from "./parts.ts";

const answeredWith: Readonly<Record<ItemType, readonly string[]>> = {
  single_choice: ["optionIds"],
  multiple_choice: ["optionIds"],
  true_false: ["optionIds"],
  short_text: ["text"],
  numeric: ["text"],
  matching: ["parts"],
  ordering: ["optionIds"],
  gap_text: ["parts"],
  math: ["text"],
  steps: ["parts"],
  hotspot: ["point", "optionIds"],
  essay: ["text"],
  file_upload: ["fileIds"],
};

function filledFields({ optionIds, text, parts, point, fileIds }: ItemResponse): string[] {
  const isFilled = {
    optionIds: optionIds.length > 0,
    text: text.trim() !== "",
    parts: parts.some(({ value }) => value.trim() !== ""),
    point: point !== undefined,
    fileIds: fileIds.length > 0,
  };
  return Object.entries(isFilled).flatMap(([field, is]) => (is ? [field] : []));
}

/** Whether nothing was answered. */
export const isBlank = (response: ItemResponse | null): boolean =>
  response === null || filledFields(response).length === 0;

const areAmong = (ids: readonly string[], parts: readonly { readonly id: string }[]) =>
  parts.filter(({ id }) => ids.includes(id)).length === ids.length;

/** Why the answer can't be saved, or null. Unfinished answers are fine. */
export function responseProblem(item: ItemContent, response: ItemResponse): string | null {
  const { type } = item;
  const { optionIds, parts } = response;
  const filled = filledFields(response);
  const hasChoice = ({ id, value }: (typeof parts)[number]) => {
    const gap = item.gaps.find((each) => each.id === id);
    return (
      value === "" ||
      (gap !== undefined && gap.kind !== "dropdown") ||
      areAmong([value], (gap ?? item).options)
    );
  };
  const fits =
    filled.length <= 1 &&
    filled.every((field) => answeredWith[type].includes(field)) &&
    areAmong(optionIds, type === "hotspot" ? listedRegions(item.regions) : item.options) &&
    areAmong(
      parts.map(({ id }) => id),
      [...item.prompts, ...item.gaps],
    ) &&
    parts.every(hasChoice);
  if (!fits) return "This answer doesn't fit the question. Reload the page and answer again.";
  if (type === "ordering")
    return [0, item.options.length].includes(optionIds.length) ? null : "Put all options in order.";
  if (type !== "multiple_choice" && optionIds.length > 1) return "Choose only one answer.";
  if (type !== "essay" && response.text.length > typedLengthMax)
    return `Use at most ${typedLengthMax} characters.`;
  return response.fileIds.length > item.filesMax ? `Too many files. The limit is ${item.filesMax}.` : null;
}
