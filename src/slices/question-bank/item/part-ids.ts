/** The ids of an item's parts. Students see them, so they must not tell the order in which the parts were written. */
import { hash } from "node:crypto";
import { ItemContent, tidied } from "./content.ts";

/** `rename` gets each id with the name of its list, because two lists can use the same ids. */
function renamed(content: ItemContent, rename: (list: string, id: string) => string): ItemContent {
  const each = <Part extends { id: string }>(list: string, parts: Part[]) =>
    parts.map((part) => ({ ...part, id: rename(list, part.id) }));
  return {
    ...content,
    options: content.type === "true_false" ? content.options : each("options", content.options),
    prompts: each("prompts", content.prompts).map((prompt) => ({
      ...prompt,
      optionId: rename("options", prompt.optionId),
    })),
    gaps: content.gaps.map((gap) => ({ ...gap, options: each(`gap ${gap.id}`, gap.options) })),
    regions: each("regions", content.regions),
  };
}

/** The rubric, with an id for each criterion and level. Stored items already have them. */
export function criteriaOf({ rubric }: ItemContent, newId = () => "") {
  return rubric.map(({ criterionId = newId(), levels, ...criterion }) => ({
    criterionId,
    ...criterion,
    levels: levels.map(({ levelId = newId(), ...level }) => ({ levelId, ...level })),
  }));
}

/** Gives random ids to the parts that the previous version didn't have. */
export function withStoredIds(
  content: ItemContent,
  previous: ItemContent | null,
  newId: () => string,
): ItemContent {
  const known =
    previous === null
      ? []
      : [previous.options, previous.prompts, previous.regions, ...previous.gaps.map((gap) => gap.options)];
  const kept = new Set(known.flat().map(({ id }) => id));
  const salt = newId();
  const stored = renamed(content, (list, id) =>
    kept.has(id) ? id : hash("sha256", `${salt}/${list}/${id}`).slice(0, 12),
  );
  return { ...stored, rubric: criteriaOf(content, newId) };
}

/** A hash of the content. It's the same for two items that differ only in their ids. */
export function fingerprintOf(content: ItemContent): string {
  const places = new Map(content.options.map(({ id }, at) => [`options/${id}`, at]));
  const variables = content.variables?.length ? content.variables : undefined;
  // Parsing puts the fields in one order.
  const plain = renamed(tidied(ItemContent.parse({ ...content, variables })), (list, id) =>
    String(places.get(`${list}/${id}`)),
  );
  return hash(
    "sha256",
    JSON.stringify(plain, (name, value) => (["criterionId", "levelId"].includes(name) ? undefined : value)),
  );
}
