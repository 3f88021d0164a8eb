/** Edits a material's title, description and visibility. */

import type { Material } from "../../../client/contract.ts";
import { courseImages } from "../../../shared/editor/course-images.ts";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { FormDialog } from "../../../shared/form-dialog.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { formFor } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../messages.ts";

const form = formFor("materials.updateMaterial", ["title", "description", "published"]);

export interface UpdateMaterialDialogProps {
  /** Null while the dialog is closed. */
  readonly material: Material | null;
  readonly onClose: () => void;
}

export function UpdateMaterialDialog({ material, onClose }: UpdateMaterialDialogProps) {
  if (material === null) return null;
  return (
    <FormDialog
      form={form}
      title={text("materials.editTitle")}
      onClose={onClose}
      draft={`material:${material.materialId}`}
      version={material.version}
      given={{ materialId: material.materialId, version: material.version }}
      onDone={({ title }) => toast(text("materials.saved", { title }))}
    >
      <TextField {...form.field("title")} label={text("title")} defaultValue={material.title} autoFocus />
      <RichTextField
        {...form.field("description")}
        label={text("description")}
        defaultValue={material.description}
        rows={4}
        images={courseImages(material.courseId)}
      />
      <Checkbox {...form.field("published")} defaultSelected={material.state === "published"}>
        {text("materials.isPublished")}
      </Checkbox>
    </FormDialog>
  );
}
