/** The settings of a website. */
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { Website } from "./paths.ts";
import "../messages.ts";

const form = formFor("websites.updateWebsite", ["title", "interval", "pagesMax"]);

export function SettingsDialog({
  website,
  onClose,
}: {
  readonly website: Website;
  readonly onClose: () => void;
}) {
  const { websiteId } = website;
  return (
    <FormDialog
      form={form}
      title={text("websites.settings")}
      draft={`website:${websiteId}`}
      given={{ websiteId }}
      onDone={() => toast(text("websites.saved"))}
      onClose={onClose}
    >
      <TextField {...form.field("title")} label={text("websites.title")} defaultValue={website.title} />
      {website.libraryId === null && <CheckFields interval={website.interval} pagesMax={website.pagesMax} />}
    </FormDialog>
  );
}

export function CheckFields({ interval, pagesMax }: Pick<Website, "interval" | "pagesMax">) {
  return (
    <>
      <Select
        {...form.choice("interval", (value) => text(`websites.interval.${value}`))}
        label={text("websites.interval")}
        defaultValue={interval}
      />
      <NumberField
        {...form.field("pagesMax")}
        label={text("websites.pagesMax")}
        defaultValue={String(pagesMax)}
      />
    </>
  );
}
