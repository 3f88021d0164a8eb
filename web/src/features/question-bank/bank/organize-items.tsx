/** Changes the category, tags or difficulty of several questions. */
import { useState } from "react";
import { useRead } from "../../../client/data.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { field, type Slot } from "../editor/slot.ts";
import { Names } from "../editor/slot-fields.tsx";
import { difficulties, type ListedItem } from "../item-types.ts";
import { organize } from "./in-batches.ts";
import "./messages.ts";

export interface OrganizeDialogProps {
  readonly courseId: string;
  readonly items: readonly ListedItem[];
  readonly onDone: () => void;
  readonly onClose: () => void;
}

export function OrganizeDialog({ courseId, items, onDone, onClose }: OrganizeDialogProps) {
  const bank = useRead("question-bank.getBank", { courseId }).data;
  const [value, set] = useState<Record<"category" | "addTags" | "removeTags", string[]>>({
    category: [],
    addTags: [],
    removeTags: [],
  });
  const [difficulty, setDifficulty] = useState<ListedItem["difficulty"] | "same">("same");
  const slot: Slot<typeof value> = { value, set, path: "" };
  const same = text("bank.same");

  async function save() {
    await organize(courseId, items, {
      ...value,
      category: value.category.length > 0 ? value.category : undefined,
      difficulty: difficulty === "same" ? undefined : difficulty,
    });
    toast(text("bank.changed", { count: items.length }));
    onDone();
  }

  return (
    <FormDialog
      title={text("bank.organize")}
      onClose={onClose}
      submitLabel={text("bank.change", { count: items.length })}
      // The form keeps no draft, because it would be applied to the next selection.
      draft={null}
      onSubmit={save}
    >
      <Names
        label={text("bank.moveTo")}
        hint={text("bank.categoryHint")}
        placeholder={same}
        separator=" / "
        suggestions={bank?.categories.map(({ path }) => path.join(" / ")) ?? []}
        slot={field(slot, "category")}
        data-unkept=""
      />
      <Names
        label={text("bank.addTags")}
        hint={text("bank.tagsHint")}
        separator=","
        suggestions={bank?.tags ?? []}
        slot={field(slot, "addTags")}
        data-unkept=""
      />
      <Names
        label={text("bank.removeTags")}
        separator=","
        suggestions={[...new Set(items.flatMap(({ tags }) => tags))]}
        slot={field(slot, "removeTags")}
        data-unkept=""
      />
      <Select<typeof difficulty>
        label={text("bank.difficulty")}
        value={difficulty}
        onChange={setDifficulty}
        options={[
          { value: "same", label: same },
          ...difficulties.map((each) => ({ value: each, label: text(`bank.difficulty.${each}`) })),
        ]}
      />
    </FormDialog>
  );
}
