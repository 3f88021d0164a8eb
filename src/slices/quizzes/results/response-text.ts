/** An answer as plain text, for exports and the tutor. */
import type { ItemContent, ItemResponse } from "#slices/question-bank/api.ts";

type Options = readonly Readonly<Record<"id" | "text", string>>[];

/** What can be chosen in a question. It needs no key. */
interface Choices extends Pick<ItemContent, "regions"> {
  readonly options: Options;
  readonly prompts: Options;
  readonly gaps: readonly { readonly id: string; readonly options: Options }[];
}

/** Options appear with their text. Files are left out. */
export function responseText(item: Choices, response: ItemResponse | null): string {
  if (response === null) return "";
  const textIn = (parts: Options, id: string) => parts.find((part) => part.id === id)?.text ?? id;
  const choices = [...item.options, ...item.regions.map(({ id, label }) => ({ id, text: label }))];
  const { point } = response;
  return [
    response.text,
    ...response.optionIds.map((id) => textIn(choices, id)),
    ...response.parts.map(({ id, value }) => {
      const { options } = item.gaps.find((gap) => gap.id === id) ?? item;
      return `${textIn(item.prompts, id)}: ${textIn(options, value)}`;
    }),
    point === undefined
      ? ""
      : `${Math.round(point.x * 100)}% from the left, ${Math.round(point.y * 100)}% from the top`,
  ]
    .filter((part) => part !== "")
    .join(" | ");
}
