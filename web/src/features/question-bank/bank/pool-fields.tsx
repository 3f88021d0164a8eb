/** Narrows the bank by category, tags, type and difficulty: for its list, and for a quiz's random draws. */
import { useRead } from "../../../client/data.ts";
import { Select } from "../../../ui/forms/choices.tsx";
import { DraftContext } from "../../../ui/forms/kept-field.tsx";
import { text } from "../../../ui/text.ts";
import { difficulties, type ItemPool, itemTypes } from "../item-types.ts";
import "./messages.ts";

export interface PoolFieldsProps {
  readonly courseId: string;
  readonly pool: ItemPool;
  readonly onChange: (pool: ItemPool) => void;
}

export function PoolFields({ courseId, pool, onChange }: PoolFieldsProps) {
  const { categories = [], tags = [] } = useRead("question-bank.getBank", { courseId }).data ?? {};
  const any = { value: "any", label: text("bank.any") } as const;
  /** What is chosen stays on offer, even if no question has it anymore. */
  const lists = (all: readonly string[][], separator: string) =>
    [
      ...new Map([[], ...all].map((names) => [JSON.stringify(names), names.join(separator) || any.label])),
    ].map(([value, label]) => ({ value, label }));
  const combined =
    pool.tags.length === 0
      ? []
      : tags.filter((tag) => !pool.tags.includes(tag)).map((tag) => [...pool.tags, tag]);
  return (
    // Restored one by one, the fields would overwrite each other.
    <DraftContext value={null}>
      <div className="bank-filters">
        <Select
          label={text("bank.category")}
          value={JSON.stringify(pool.category)}
          onChange={(path) => onChange({ ...pool, category: JSON.parse(path) })}
          options={lists([...categories.map(({ path }) => path), pool.category], " / ")}
        />
        <Select
          label={text("bank.tags")}
          value={JSON.stringify(pool.tags)}
          onChange={(chosen) => onChange({ ...pool, tags: JSON.parse(chosen) })}
          options={lists([...tags.map((tag) => [tag]), pool.tags, ...combined], " + ")}
        />
        <Select
          label={text("bank.type")}
          value={pool.type ?? "any"}
          onChange={(type) => onChange({ ...pool, type: type === "any" ? undefined : type })}
          options={[any, ...itemTypes.map((value) => ({ value, label: text(`bank.type.${value}`) }))]}
        />
        <Select
          label={text("bank.difficulty")}
          value={pool.difficulty ?? "any"}
          onChange={(level) => onChange({ ...pool, difficulty: level === "any" ? undefined : level })}
          options={[
            any,
            ...difficulties.map((value) => ({ value, label: text(`bank.difficulty.${value}`) })),
          ]}
        />
      </div>
    </DraftContext>
  );
}
