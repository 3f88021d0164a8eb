/** The handout becomes an ordinary material, with everything that those have: release rules, search and the reader. */
import { useNavigate } from "@tanstack/react-router";
import { type ReactNode, useState } from "react";
import { useCommand, useRead } from "../../../client/data.ts";
import { bytesOf } from "../../../shared/files/file-bytes.ts";
import { UploadList } from "../../../shared/files/upload-list.tsx";
import { useUploads } from "../../../shared/files/upload-queue.ts";
import { Button } from "../../../ui/button.tsx";
import { Checkbox, Select } from "../../../ui/forms/choices.tsx";
import { Form } from "../../../ui/forms/form.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import type { Deck } from "../deck/decks.ts";

interface AddProps {
  readonly deck: Deck;
  readonly fileName: string;
  /** If the export has warnings, the material is a draft unless people decide otherwise. */
  readonly hasWarnings: boolean;
  readonly getUrl: () => Promise<string>;
  /** The other buttons. */
  readonly children: ReactNode;
}

export function AddToMaterials({
  deck: { courseId, title },
  fileName,
  hasWarnings,
  getUrl,
  children,
}: AddProps) {
  const navigate = useNavigate();
  const outline = useRead("courses.getOutline", { courseId }).data;
  const upload = useCommand("materials.courseMaterialUpload");
  const [module, setModule] = useState("none");
  const [published, setPublished] = useState(!hasWarnings);
  const modules = (outline ? [outline, ...outline.headings] : []).flatMap((part) => part.modules);
  const options = [
    { value: "none", label: text("slides.noModule") },
    ...modules.map((each) => ({ value: each.moduleId, label: each.title })),
  ];
  const { queue, items, pending } = useUploads(async (uploadId, _file, key) => {
    const moduleId = module === "none" ? null : module;
    const { materialId } = await upload.run(
      { courseId, moduleId, title: text("slides.materialTitle", { title }), published, uploadId },
      key,
    );
    toast(text("slides.added"));
    await navigate({ to: "/courses/$courseId/materials/$materialId", params: { courseId, materialId } });
  });
  return (
    <Form draft={null} onSubmit={async () => queue.add([new File([await bytesOf(getUrl)(null)], fileName)])}>
      {({ isPending }) => (
        <>
          {modules.length > 0 && (
            <Select label={text("slides.module")} options={options} value={module} onChange={setModule} />
          )}
          <Checkbox isSelected={published} onChange={setPublished}>
            {text("slides.publishNow")}
          </Checkbox>
          <UploadList queue={queue} items={items} />
          <div className="dialog-actions">
            {children}
            <Button type="submit" look="primary" isPending={isPending || pending > 0}>
              {text("slides.addToMaterials")}
            </Button>
          </div>
        </>
      )}
    </Form>
  );
}
