/** People edit a matching as pairs of texts. It's stored as prompts that point to options. */
import type { ItemContent } from "../item-types.ts";

/** Gives each prompt its own option, so that changing one pair changes no other. */
export function splitPairs(content: ItemContent): ItemContent {
  const options = [...content.options];
  const prompts = content.prompts.map((prompt) => {
    const option = options.find(({ id }) => id === prompt.optionId);
    if (option === undefined || content.prompts.find(({ optionId }) => optionId === option.id) === prompt)
      return prompt;
    const optionId = crypto.randomUUID();
    options.push({ ...option, id: optionId });
    return { ...prompt, optionId };
  });
  return { ...content, options, prompts };
}

/** Merges equal options. An id stays with its text, so that old answers mean the same after two matches are swapped. */
export function joinPairs(content: ItemContent, saved: ItemContent): ItemContent {
  // The options of other types can be swapped too, but are never merged.
  const hasTwins = new Set(content.options.map(({ text }) => text)).size < content.options.length;
  if (content.type === "true_false" || (content.type !== "matching" && hasTwins)) return content;
  const surviving = saved.options.filter(
    ({ text }) => text !== "" && content.options.some((each) => each.text === text),
  );
  const ids = new Map(
    content.options.map((option) => {
      const isSame = ({ text }: typeof option) => text !== "" && text === option.text;
      const { id } = content.options.find(isSame) ?? option;
      const free = surviving.some((each) => each.id === id) ? `new-${id}` : id;
      return [option.id, surviving.find(isSame)?.id ?? free];
    }),
  );
  const options = content.options.map((option) => ({ ...option, id: ids.get(option.id) ?? "" }));
  return {
    ...content,
    options: options.filter((option) => options.find(({ id }) => id === option.id) === option),
    prompts: content.prompts.map((prompt) => ({ ...prompt, optionId: ids.get(prompt.optionId) ?? "" })),
  };
}
