/** Uploads files to a course. They start as drafts. */
import { useQueryClient } from "@tanstack/react-query";
import { UploadField } from "../../attachments/upload-field.tsx";
import { command } from "../../client.ts";
import { titleOfFile } from "../../shared/files/file-kind.ts";
import { useUploads } from "../../shared/files/upload-queue.ts";
import { useText } from "../../ui/text.ts";
import "../messages.ts";

export function CourseMaterialUpload({ courseId }: { readonly courseId: string }) {
  const text = useText();
  const queries = useQueryClient();
  const uploads = useUploads(async (uploadId, file, key) => {
    const title = titleOfFile(file.name);
    await command("materials.courseMaterialUpload", { courseId, title, uploadId }, key);
    await queries.invalidateQueries({ queryKey: ["materials.getCourseContents", { courseId }] });
  });
  return (
    <section className="section" aria-label={text("materials.add")}>
      <UploadField
        uploads={uploads}
        label={text("materials.drop")}
        hint={text("materials.dropHint")}
        showsDone
      />
    </section>
  );
}
