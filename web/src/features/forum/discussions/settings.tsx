/** The settings of a forum, for the pages that follow them. */
import type { ReadOutput } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { Select } from "../../../ui/forms/choices.tsx";
import type { FieldName } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import "../messages.ts";

export type ForumSettings = ReadOutput<"forum.getForumSettings">;

/** Until they have loaded, there are no categories and no one can be anonymous. */
export function useForumSettings(courseId: string): ForumSettings {
  const { data } = useRead("forum.getForumSettings", { courseId });
  return data ?? { allowsAnonymous: false, categories: [], version: 0 };
}

/** The name of a category. Null for none, or one that was removed. */
export function useCategoryName(courseId: string, categoryId: string | null): string | null {
  const { data } = useRead("forum.getForumSettings", { courseId }, { enabled: categoryId !== null });
  return data?.categories.find((category) => category.categoryId === categoryId)?.name ?? null;
}

interface CategorySelectProps {
  readonly name?: FieldName;
  readonly courseId: string;
  readonly value: string | undefined;
  readonly onChange: (categoryId: string | undefined) => void;
  /** What to call the choice of no category. */
  readonly noneLabel?: string;
}

/** Hidden if the course has no categories. */
export function CategorySelect({ courseId, value, onChange, noneLabel, ...field }: CategorySelectProps) {
  const { categories } = useForumSettings(courseId);
  if (categories.length === 0) return null;
  return (
    <Select
      label={text("forum.category")}
      {...field}
      options={[
        { value: "", label: noneLabel ?? text("forum.noCategory") },
        ...categories.map(({ categoryId, name }) => ({ value: categoryId, label: name })),
      ]}
      value={value ?? ""}
      onChange={(chosen) => onChange(chosen || undefined)}
    />
  );
}
