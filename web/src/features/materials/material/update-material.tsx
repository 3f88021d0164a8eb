/** Edits a material's title, description and visibility. */

import type { Material } from "../../../client/contract.ts";
import { useCommand } from "../../../client/data.ts";
import { courseImages } from "../../../shared/editor/course-images.ts";
import { RichTextField } from "../../../shared/editor/rich-text-field.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { DialogActions } from "../../../ui/forms/dialog-actions.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../messages.ts";

export interface UpdateMaterialDialogProps {
  /** Null while the dialog is closed. */
  readonly material: Material | null;
  readonly onClose: () => void;
}

export function UpdateMaterialDialog({ material, onClose }: UpdateMaterialDialogProps) {
  const update = useCommand("materials.updateMaterial");

  async function save(fields: Readonly<Record<string, string>>, key: string) {
    if (!material) return;
    const { materialId, version } = material;
    const title = fields.title ?? "";
    await update.run(
      {
        materialId,
        version,
        title,
        description: fields.description ?? "",
        published: fields.published === "yes",
      },
      key,
    );
    onClose();
    toast(text("materials.saved", { title }));
  }

  return (
    <Dialog title={text("materials.editTitle")} isOpen={material !== null} onClose={onClose}>
      {material && (
        <Form draft={`material:${material.materialId}`} version={material.version} onSubmit={save}>
          {({ isPending }) => (
            <>
              <TextField
                label={text("title")}
                name="title"
                defaultValue={material.title}
                maxLength={200}
                isRequired
                autoFocus
              />
              <RichTextField
                label={text("description")}
                name="description"
                defaultValue={material.description}
                maxLength={4_000}
                rows={4}
                images={courseImages(material.courseId)}
              />
              <Checkbox name="published" defaultSelected={material.state === "published"}>
                {text("materials.isPublished")}
              </Checkbox>
              <DialogActions isPending={isPending} onCancel={onClose} />
            </>
          )}
        </Form>
      )}
    </Dialog>
  );
}
