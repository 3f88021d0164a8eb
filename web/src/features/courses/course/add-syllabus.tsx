/** What instructors see on the course's home until students have a syllabus. */
import { useState } from "react";
import { FileTrigger } from "react-aria-components/FileTrigger";
import { command } from "../../../client/client.ts";
import type { Material } from "../../../client/contract.ts";
import { refresh, useRead } from "../../../client/data.ts";
import { askIfSignedOut } from "../../../client/session.ts";
import { titleOfFile } from "../../../shared/files/file-kind.ts";
import { uploadFile } from "../../../shared/files/upload-file.ts";
import { Button } from "../../../ui/button.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import "../settings-messages.ts";

interface AddSyllabusProps {
  readonly courseId: string;
  readonly syllabus: Material | undefined;
}

export function AddSyllabus({ courseId, syllabus }: AddSyllabusProps) {
  const [isPending, setPending] = useState(false);
  function run(work: () => Promise<unknown>) {
    setPending(true);
    void work()
      .then(refresh, (error: unknown) => {
        askIfSignedOut(error);
        toast(text("syllabus.failed", { reason: reasonOf(error) }));
      })
      .finally(() => setPending(false));
  }
  function upload(file: File) {
    const input = { courseId, title: titleOfFile(file.name), isSyllabus: true };
    return uploadFile(file, (uploadId, key) =>
      command("materials.courseMaterialUpload", { ...input, uploadId }, key),
    );
  }
  if (syllabus === undefined)
    return (
      <FileTrigger onSelect={(files) => Array.from(files ?? [], (file) => run(() => upload(file)))}>
        <Button icon="upload" isPending={isPending}>
          {text("syllabus.upload")}
        </Button>
      </FileTrigger>
    );
  if (syllabus.state === "published")
    return syllabus.moduleId !== null && <IfHidden courseId={courseId} moduleId={syllabus.moduleId} />;
  const input = { courseId, materialIds: [syllabus.materialId], published: true };
  return (
    <>
      <Badge tone="warm">{text("syllabus.draft")}</Badge>
      <Button
        look="link"
        isPending={isPending}
        onPress={() => run(() => command("materials.publishMaterials", input))}
      >
        {text("syllabus.publish")}
      </Button>
    </>
  );
}

/** Students can't see a published syllabus while its module, or that module's heading, is a draft. */
function IfHidden({ courseId, moduleId }: { readonly courseId: string; readonly moduleId: string }) {
  const outline = useRead("courses.getOutline", { courseId }).data;
  if (outline === undefined) return null;
  const isShown = [outline, ...outline.headings.filter(({ state }) => state === "published")]
    .flatMap(({ modules }) => modules)
    .some((module) => module.moduleId === moduleId && module.state === "published");
  return !isShown && <Badge tone="warm">{text("hiddenByModule")}</Badge>;
}
