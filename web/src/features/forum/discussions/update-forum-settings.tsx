/** Lets instructors edit the categories, and decide whether students can be anonymous. */
import { useState } from "react";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Button } from "../../../ui/button.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor, limitOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { ForumSettings } from "./settings.tsx";
import "../messages.ts";

const form = formFor("forum.updateForumSettings", ["allowsAnonymous"]);

const categoriesMax = limitOf("forum.updateForumSettings", "categories.length");

interface SettingsDialogProps {
  readonly courseId: string;
  readonly settings: ForumSettings;
  readonly onClose: () => void;
}

export function ForumSettingsDialog({ courseId, settings, onClose }: SettingsDialogProps) {
  const [newCount, setNewCount] = useState(settings.categories.length < categoriesMax ? 1 : 0);
  const rows: { readonly categoryId?: string; readonly name: string }[] = [
    ...settings.categories,
    ...Array.from({ length: newCount }, () => ({ name: "" })),
  ];
  const [typed, setTyped] = useState<Readonly<Record<string, string>>>({});
  const fields = rows.map(({ categoryId, name }, at) => {
    const id = categoryId ?? String(at);
    return { id, categoryId, name: typed[id] ?? name };
  });

  const categories = fields.flatMap(({ categoryId, name }) =>
    name.trim() === "" ? [] : { categoryId, name: name.trim() },
  );
  return (
    <FormDialog
      form={form}
      title={text("forum.settings")}
      draft={`forum-settings:${courseId}`}
      given={{ courseId, version: settings.version, categories }}
      onDone={() => toast(text("forum.settingsSaved"))}
      onClose={onClose}
    >
      <Checkbox {...form.field("allowsAnonymous")} defaultSelected={settings.allowsAnonymous}>
        {text("forum.allowsAnonymous")}
      </Checkbox>
      {fields.map(({ id, name }, at) => (
        <TextField
          key={id}
          label={text("forum.categoryNumber", { number: at + 1 })}
          keptAs={`category ${id}`}
          value={name}
          onChange={(next) => setTyped((before) => ({ ...before, [id]: next }))}
          maxLength={limitOf("forum.updateForumSettings", "categories.name")}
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
