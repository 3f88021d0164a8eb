/** Adds a sheet, or its solutions: an upload, or one of the course's materials. */

import { runCommand, useCommand, useRead } from "../../../client/data.ts";
import { UploadField } from "../../../shared/attachments/upload-field.tsx";
import { useCourse } from "../../../shared/course/course-context.ts";
import { useUploads } from "../../../shared/files/upload-queue.ts";

import { Menu } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import "../messages.ts";

interface AddFileProps {
  readonly label: string;
  /** For a file with the solutions to this sheet. */
  readonly sheetId?: string;
  /** Runs first, such as to save what was changed. */
  readonly before?: () => Promise<unknown>;
  readonly onAdded: (sheetId: string) => void;
}

export function AddFile({ label, sheetId, before, onAdded }: AddFileProps) {
  const { courseId } = useCourse();
  const target = sheetId === undefined ? { courseId } : { courseId, sheetId };
  const materials = useRead("skills.listMaterialRoles", { courseId }).data?.materials ?? [];
  const take = useCommand("problems.addSheetFromMaterial");
  const uploads = useUploads(async (uploadId, _file, key) => {
    await before?.();
    onAdded((await runCommand("problems.uploadSheet", { ...target, uploadId }, key)).sheetId);
  });

  async function choose(materialId: string) {
    await before?.();
    onAdded((await take.run({ ...target, materialId })).sheetId);
  }

  return (
    <div className="stack-tight">
      <UploadField
        uploads={uploads}
        room={1}
        label={label}
        hint={text("sheets.formats")}
        accept={[".pdf", ".docx", ".odt", ".md", ".txt", ".Rmd", ".qmd", ".ipynb"]}
      />
      {materials.length > 0 && (
        <div>
          <Menu
            label={text("sheets.fromMaterial")}
            button={{ text: text("sheets.fromMaterial"), icon: "book" }}
            actions={materials.map(({ materialId, title }) => ({
              id: materialId,
              label: title,
              run: () => void choose(materialId).catch((error: unknown) => toast(reasonOf(error))),
            }))}
          />
        </div>
      )}
    </div>
  );
}
