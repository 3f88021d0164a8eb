/** The files for an assignment that isn't saved yet. They upload right away, and are attached when it's saved. */
import { useRef } from "react";
import { command } from "../../../client/client.ts";
import { UploadField } from "../../../shared/attachments/upload-field.tsx";
import { useUploads } from "../../../shared/files/upload-queue.ts";
import { IconButton } from "../../../ui/button.tsx";
import { textRows, useKeptState } from "../../../ui/forms/draft.tsx";
import { text } from "../../../ui/text.ts";
import { attachmentsMax } from "./attachments.tsx";
import "../../../shared/attachments/messages.ts";

interface Uploaded {
  readonly attachmentId: string;
  readonly fileName: string;
}

export function useNewAttachments(courseId: string, draft: string) {
  const [files, keepFiles] = useKeptState<readonly Uploaded[]>({
    name: draft,
    field: "files",
    initial: [],
    parse: textRows<Uploaded>(["attachmentId", "fileName"]),
  });
  // Several files can change before the next render.
  const latest = useRef(files);
  latest.current = files;
  function setFiles(next: readonly Uploaded[]) {
    latest.current = next;
    keepFiles(next);
  }
  const uploads = useUploads(async (uploadId, { name }, key) => {
    const { attachmentId } = await command("assignments.addUnsentAttachment", { courseId, uploadId }, key);
    setFiles([...latest.current, { attachmentId, fileName: name }]);
  });
  const remove = (file: Uploaded) => setFiles(latest.current.filter((each) => each !== file));
  return { files, uploads, remove };
}

export function NewAttachments({ files, uploads, remove }: ReturnType<typeof useNewAttachments>) {
  return (
    <div className="stack-tight">
      {files.length > 0 && (
        <ul className="list" aria-label={text("attachments.title")}>
          {files.map((file) => (
            <li key={file.attachmentId}>
              <span className="grow">{file.fileName}</span>
              <IconButton
                icon="close"
                label={text("attach.remove", { file: file.fileName })}
                onPress={() => remove(file)}
              />
            </li>
          ))}
        </ul>
      )}
      <UploadField
        uploads={uploads}
        label={text("attachments.drop")}
        hint={text("attachments.hint")}
        room={attachmentsMax - files.length}
      />
    </div>
  );
}
