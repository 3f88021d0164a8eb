/** The correct answer to a question, below the student's own. */
import type { ItemImage, ItemSolution, ShownItem } from "../item-types.ts";
import { ItemInput } from "./item-input.tsx";

interface SolutionProps {
  readonly item: ShownItem;
  readonly images: readonly ItemImage[];
  readonly solution: ItemSolution;
}

export function Solution({ item, images, solution: { response, regions } }: SolutionProps) {
  const ids = response.optionIds;
  // The wrong options are right above, so the solution doesn't repeat them.
  const options = ids.length === 0 ? item.options : item.options.filter(({ id }) => ids.includes(id));
  return (
    <ItemInput
      item={{ ...item, options }}
      images={images}
      response={response}
      regions={regions}
      hidesQuestion
    />
  );
}
