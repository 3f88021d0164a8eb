/** Lets instructors edit the categories, and decide whether students can be anonymous. */
import { useState } from "react";
import { useCommand } from "../../../client/data.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Button } from "../../../ui/button.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { ForumSettings } from "./settings.tsx";
import "../messages.ts";

const categoriesMax = 20;

interface SettingsDialogProps {
  readonly courseId: string;
  readonly settings: ForumSettings;
  readonly onClose: () => void;
}

export function ForumSettingsDialog({ courseId, settings, onClose }: SettingsDialogProps) {
  const { run } = useCommand("forum.updateForumSettings");
  const [newCount, setNewCount] = useState(settings.categories.length < categoriesMax ? 1 : 0);
  const rows: { readonly categoryId?: string; readonly name: string }[] = [
    ...settings.categories,
    ...Array.from({ length: newCount }, () => ({ name: "" })),
  ];
  const fields = rows.map((row, at) => ({
    ...row,
    field: `category-${row.categoryId ?? at}`,
    number: at + 1,
  }));

  async function save(typed: Readonly<Record<string, string>>, key: string) {
    const categories = fields
      .map(({ categoryId, field }) => ({ categoryId, name: typed[field]?.trim() ?? "" }))
      .filter(({ name }) => name !== "");
    const allowsAnonymous = typed.allowsAnonymous !== undefined;
    await run({ courseId, version: settings.version, allowsAnonymous, categories }, key);
    toast(text("forum.settingsSaved"));
  }
  return (
    <FormDialog
      title={text("forum.settings")}
      draft={`forum-settings:${courseId}`}
      onSubmit={save}
      onClose={onClose}
    >
      <Checkbox name="allowsAnonymous" defaultSelected={settings.allowsAnonymous}>
        {text("forum.allowsAnonymous")}
      </Checkbox>
      {fields.map(({ field, name, number }) => (
        <TextField
          key={field}
          label={text("forum.categoryNumber", { number })}
          name={field}
          defaultValue={name}
          maxLength={40}
        />
      ))}
      <p className="field-hint">{text("forum.categoriesHint")}</p>
      {rows.length < categoriesMax && (
        <div>
          <Button icon="plus" onPress={() => setNewCount(newCount + 1)}>
            {text("forum.addCategory")}
          </Button>
        </div>
      )}
    </FormDialog>
  );
}
