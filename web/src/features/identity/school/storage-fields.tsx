/** How much each person may store, as a part of the school's settings. */

import { numberIn } from "../../../../../src/shared/text/typed-number.ts";
import type { School } from "../../../client/contract.ts";
import { formFor } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { text } from "../../../ui/text.ts";

const form = formFor("identity.updateSchool", ["questionBytesMax", "tutorBytesMax", "attemptBytesMax"]);

const gigabyte = 1_000_000_000;

export const storageFields = ["questionBytesMax", "tutorBytesMax", "attemptBytesMax"] as const;
type Field = (typeof storageFields)[number];
type Limits = Pick<School, Field>;
/** The limits in gigabytes, as typed. */
type Texts = Readonly<Record<Field, string>>;

export function storageTexts(limits: Limits): Texts {
  const gigabytes = (field: Field) => String(Math.round((limits[field] / gigabyte) * 100) / 100);
  return Object.fromEntries(storageFields.map((field) => [field, gigabytes(field)])) as Texts;
}

/** The limits that differ from `start`, in bytes. */
export function storageChanges(texts: Texts, start: Limits): Partial<Limits> {
  const changed = storageFields.filter((field) => texts[field] !== storageTexts(start)[field]);
  return Object.fromEntries(changed.map((field) => [field, Math.round(numberIn(texts[field]) * gigabyte)]));
}

interface StorageFieldsProps {
  readonly texts: Texts;
  readonly onChange: (texts: Texts) => void;
}

export function StorageFields({ texts, onChange }: StorageFieldsProps) {
  return (
    <>
      <h3>{text("school.storage")}</h3>
      {storageFields.map((field) => (
        <NumberField
          key={field}
          {...form.field(field)}
          label={text(`school.storage.${field}`)}
          hint={text(`school.storage.${field}Hint`)}
          max={(form.field(field).max ?? Infinity) / gigabyte}
          step={0.01}
          value={texts[field]}
          onChange={(typed) => onChange({ ...texts, [field]: typed })}
        />
      ))}
    </>
  );
}
