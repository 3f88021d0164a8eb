/** The settings of a website. */
import { useState } from "react";
import { numberIn } from "../../../../../src/base/typed-number.ts";
import { useCommand } from "../../../client/data.ts";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { Website } from "./paths.ts";
import "../messages.ts";

const intervals = ["daily", "weekly", "monthly", "never"] as const;

export function SettingsDialog({
  website,
  onClose,
}: {
  readonly website: Website;
  readonly onClose: () => void;
}) {
  const { websiteId } = website;
  const { run } = useCommand("websites.updateWebsite");
  const [interval, chooseInterval] = useState(website.interval);
  async function save({ title = "", pagesMax }: Readonly<Record<string, string>>, key: string) {
    await run({ websiteId, title, interval, ...(pagesMax ? { pagesMax: numberIn(pagesMax) } : {}) }, key);
    toast(text("websites.saved"));
  }
  return (
    <FormDialog
      title={text("websites.settings")}
      draft={`website:${websiteId}`}
      onSubmit={save}
      onClose={onClose}
    >
      <TextField
        name="title"
        label={text("websites.title")}
        defaultValue={website.title}
        maxLength={200}
        isRequired
      />
      {website.libraryId === null && (
        <CheckFields interval={interval} onInterval={chooseInterval} pagesMax={website.pagesMax} />
      )}
    </FormDialog>
  );
}

interface CheckFieldsProps extends Pick<Website, "interval" | "pagesMax"> {
  readonly onInterval: (interval: Website["interval"]) => void;
}

export function CheckFields({ interval, onInterval, pagesMax }: CheckFieldsProps) {
  return (
    <>
      <Select
        label={text("websites.interval")}
        options={intervals.map((value) => ({ value, label: text(`websites.interval.${value}`) }))}
        value={interval}
        onChange={onInterval}
      />
      <NumberField
        name="pagesMax"
        label={text("websites.pagesMax")}
        defaultValue={String(pagesMax)}
        min={1}
        max={1_000}
        isRequired
      />
    </>
  );
}
