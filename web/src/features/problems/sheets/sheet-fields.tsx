/** A sheet's title, and what decides when students get it. */

import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import type { Sheet } from "./marks.ts";

export type Fields = Pick<Sheet, "title" | "moduleId" | "activityId" | "isReleased">;

/** A select can't have an empty key. */
const none = "none";

interface SheetFieldsProps {
  readonly sheet: Sheet;
  readonly edited: Fields;
  readonly onChange: (changes: Partial<Fields>) => void;
}

export function SheetFields({ sheet, edited, onChange: change }: SheetFieldsProps) {
  return (
    <>
      <div className="sheet-fields">
        <TextField
          label={text("title")}
          maxLength={limitOf("problems.saveSheet", "title")}
          isKept={false}
          isRequired
          value={edited.title}
          onChange={(title) => change({ title })}
        />
        <Select
          label={text("sheet.module")}
          options={[
            { value: none, label: text("sheet.noModule") },
            ...sheet.modules.map(({ moduleId, title }) => ({ value: moduleId, label: title })),
          ]}
          value={edited.moduleId ?? none}
          onChange={(id) => change({ moduleId: id === none ? null : id })}
        />
        <Select
          label={text("sheet.graded")}
          options={[
            { value: none, label: text("sheet.notGraded") },
            ...sheet.gradedWork.map(({ activityId, title }) => ({ value: activityId, label: title })),
          ]}
          value={edited.activityId ?? none}
          onChange={(id) => change({ activityId: id === none ? null : id })}
        />
      </div>
      {edited.activityId !== null && !edited.isReleased && (
        <p className="field-hint">{text("sheet.gradedHint")}</p>
      )}
      <Checkbox isSelected={edited.isReleased} onChange={(isReleased) => change({ isReleased })}>
        {text("sheet.released")}
      </Checkbox>
    </>
  );
}
