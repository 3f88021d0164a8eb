/** Asks in which category of the gradebook some work counts. It only appears if the course has categories. */
import { useState } from "react";
import { useRead } from "../../client/data.ts";
import { Select } from "../../ui/forms/choices.tsx";
import type { FieldName } from "../../ui/forms/form-for.ts";
import { text } from "../../ui/text.ts";
import { percentText } from "../numbers.ts";
import { useCategories } from "./use-categories.ts";
import "../messages.ts";

interface CategoryFieldProps {
  readonly name: FieldName;
  readonly courseId: string;
  /** Absent for new work. */
  readonly activityId?: string | undefined;
}

/** Put it in a `Form`. For existing work it only gives a value once people choose, so that a colleague's change stays. */
export function CategoryField({ name, courseId, activityId }: CategoryFieldProps) {
  const { categories, isWeighted } = useCategories(courseId);
  const saved = useRead(
    "activities.getActivity",
    activityId && categories.length > 0 ? { activityId } : null,
  );
  const [chosen, choose] = useState<string>();
  if (categories.length === 0 || saved.isLoading) return null;
  // The category decides how much work counts, so no one gets one without choosing it.
  const mustChoose = isWeighted && saved.data?.isGraded !== true;
  // Graded work can be without a category, also in a weighted course.
  const first = (saved.data?.isGraded ? saved.data.categoryId : null) ?? "";
  const value = chosen ?? first;
  const options = categories.map(({ categoryId, title, weight, dropLowest }) => {
    const facts = [
      isWeighted && percentText(weight),
      dropLowest > 0 && text("category.drops", { count: dropLowest }),
    ].filter(Boolean);
    return { value: categoryId, label: facts.length === 0 ? title : `${title} (${facts.join(", ")})` };
  });
  const none =
    mustChoose || (isWeighted && first !== "") ? [] : [{ value: "", label: text("category.none") }];
  return (
    <>
      <Select
        label={text("category.label")}
        options={[...none, ...options]}
        value={value}
        onChange={choose}
        {...(mustChoose && { prompt: text("category.choose") })}
      />
      {(activityId === undefined || chosen !== undefined) && (
        <input type="hidden" name={name} value={value} />
      )}
    </>
  );
}
