/** Edits a package's description, and whether its scores count. */

import { useState } from "react";
import type { ReadOutput } from "../../client/contract.ts";
import { FormDialog } from "../../shared/form-dialog.tsx";
import { CategoryField } from "../../shared/grading/category-field.tsx";
import { Button } from "../../ui/button.tsx";
import { Checkbox } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { formFor } from "../../ui/forms/form-for.ts";
import { NumberField } from "../../ui/forms/number-field.tsx";
import { text } from "../../ui/text.ts";

const form = formFor("scorm.updateScormPackage", [
  "title",
  "description",
  "isGraded",
  "pointsMax",
  "categoryId",
]);

export function UpdatePackage({ one }: { readonly one: ReadOutput<"scorm.getScormPackage"> }) {
  const { packageId, courseId, version, title } = one;
  const [isOpen, setOpen] = useState(false);
  const [isGraded, setGraded] = useState(one.isGraded);
  function open() {
    setGraded(one.isGraded);
    setOpen(true);
  }
  return (
    <>
      <Button onPress={open}>{text("edit")}</Button>
      {isOpen && (
        <FormDialog
          form={form}
          title={text("scorm.editTitle")}
          draft={`scorm:${packageId}`}
          onClose={() => setOpen(false)}
          given={{ packageId, version }}
        >
          <TextField {...form.field("title")} label={text("scorm.title")} defaultValue={title} />
          <TextField
            {...form.field("description")}
            label={text("scorm.description")}
            defaultValue={one.description}
            rows={4}
          />
          <div className="stack-tight">
            <Checkbox {...form.field("isGraded")} isSelected={isGraded} onChange={setGraded}>
              {text("scorm.isGraded")}
            </Checkbox>
            <p className="faint">{text("scorm.isGradedHint")}</p>
          </div>
          <NumberField
            {...form.field("pointsMax")}
            label={text("scorm.points")}
            defaultValue={String(one.pointsMax || 100)}
            // The schema also takes 0, which would make every score worth nothing.
            min={0.01}
          />
          {isGraded && (
            <CategoryField {...form.field("categoryId")} courseId={courseId} activityId={packageId} />
          )}
        </FormDialog>
      )}
    </>
  );
}
